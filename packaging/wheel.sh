#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Makes the wheel ringside-sim: resources/python/package, and the programs and libraries that bundle.sh collects.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
usage='Usage: packaging/wheel.sh [--build DIR] [FOLDER]
Writes the wheel to FOLDER (default: build/dist).
  --build DIR  use this finished build, which was made with build/env'

misuse() {
    printf 'ringside: %s\n%s\n' "$*" "$usage" >&2
    exit 2
}

build='' out=''
while [ $# -gt 0 ]; do
    case $1 in
        -h | --help) printf '%s\n' "$usage"; exit ;;
        --build) [ -n "${2:-}" ] || misuse "$1 needs a value"; build=$2; shift ;;
        -*) misuse "unknown option $1" ;;
        *) [ -z "$out" ] || misuse "give only one output folder"; out=$1 ;;
    esac
    shift
done
out=${out:-$root/build/dist}
case $out in *.whl) misuse "give a folder; pip needs the wheel's own file name" ;; esac
mkdir -p "$out"
[ -w "$out" ] || misuse "cannot write to the folder $out"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM
"$root/packaging/bundle.sh" ${build:+--build "$build"} --headless "$work/bundle"
"$root/build/env/bin/python3" -B "$root/packaging/wheel/assemble.py" "$work/bundle" "$out"
