name: Test

on:
  push:
    branches: ['**']
  pull_request:
  workflow_call:
    inputs:
      portable:
        description: Also build the archive and the wheel
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # The Debian package is built on the oldest supported system. The multi-host tests create network namespaces.
    container:
      image: debian:12
      options: --init --privileged --shm-size=2g
    env:
      LANG: C.UTF-8
      XDG_CACHE_HOME: /cache
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates curl git xz-utils zstd
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$PWD"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: actions/cache@v6
        with:
          path: |
            /cache/ccache
            /cache/ringside/clang-tidy-results
          key: build-${{ github.sha }}
          restore-keys: build-
      - run: .ci/run
      - run: .ci/run portable
        if: inputs.portable
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: build/dist
          if-no-files-found: error

  sanitizers:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # LeakSanitizer stops the threads of a process with ptrace.
    container:
      image: debian:12
      options: --init --cap-add=SYS_PTRACE --shm-size=2g
    env:
      LANG: C.UTF-8
      XDG_CACHE_HOME: /cache
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git zstd
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$PWD"
      - uses: actions/cache@v6
        with:
          path: /cache/ccache
          key: asan-${{ github.sha }}
          restore-keys: asan-
      - run: .ci/run asan
