#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Installs what is missing, adds the tests to the build of run.sh, and runs all that need neither root nor a server.
# It ends by naming what it skipped.
set -eu
root=$(dirname "$(dirname "$(readlink -f "$0")")")
preset=${RINGSIDE_PRESET:-release}
usage='Usage: packaging/test.sh [CTEST OPTIONS]
Installs missing packages as packaging/run.sh does.
Then builds and runs the tests that need neither root nor a server.
  -L fast                     only the fast tests
  -R REGEX                    only tests whose name matches
  JOBS=N                      use N cores
  RINGSIDE_LIBRARIES=NAME     use only those of the system, or of conda-forge
  RINGSIDE_INSTALL=all        also install optional packages that were declined
  RINGSIDE_INSTALL=required   leave out optional packages
  RINGSIDE_INSTALL=none       install nothing
  RINGSIDE_PRESET=NAME        use another CMake preset than release'
case ${1:-} in -h | --help) printf '%s\n' "$usage"; exit ;; esac
cd "$root"

# shellcheck source=packaging/environment.sh
. "$root/packaging/environment.sh"
prepare_build "$preset" build run test
if [ $# -eq 0 ]; then
    targets=all
else
    packaging/build.sh "$preset" build.ninja # configures, so that ctest can select
    targets=$(packaging/run_tests.py "$preset" --without-root --print-targets "$@")
fi
# shellcheck disable=SC2086 # a list of targets
[ -z "$targets" ] || packaging/build.sh "$preset" $targets

set -- packaging/run_tests.py "$preset" --without-root "$@"
# One test opens a window on X11. It gets a virtual display, so that it does not appear on the user's.
if command -v xvfb-run >/dev/null && command -v xauth >/dev/null; then
    exec xvfb-run --auto-servernum --server-args="-screen 0 1600x1000x24" "$@"
fi
exec "$@"
