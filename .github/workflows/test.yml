name: Test

on:
  push:
    branches: ['**']
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  standard:
    uses: ./.github/workflows/stages.yml
    with:
      stages: install lint build tidy test hosts
      minutes: 120

  packages:
    uses: ./.github/workflows/stages.yml
    with:
      stages: install build deb playground
      minutes: 90
      artifact: packages

  apparmor:
    # Not in a container, because Ubuntu's own kernel and policy are under test.
    needs: packages
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v7
        with:
          name: packages
          path: dist
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends ./dist/*.deb
      - run: packaging/test_apparmor.sh

  sanitizers:
    uses: ./.github/workflows/stages.yml
    with:
      stages: asan
      minutes: 180
