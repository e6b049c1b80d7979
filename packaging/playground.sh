#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Builds the browser playground as one offline HTML file: packaging/playground.sh OUT.html
# micromamba installs Emscripten from conda-forge on first use, into $RINGSIDE_EMSCRIPTEN or the user's cache.
# Without micromamba, the tools on PATH are used. Exits with 3 if they are missing.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
build=$root/build/web
tools=${RINGSIDE_EMSCRIPTEN:-${XDG_CACHE_HOME:-$HOME/.cache}/ringside/emscripten}

say() { printf 'ringside: %s\n' "$*" >&2; }
fail() {
    say "$2"
    exit "$1"
}

case $#:${1:-} in
    1:?*.html) ;;
    *) fail 2 "usage: $0 OUT.html" ;;
esac
mkdir -p "$(dirname -- "$1")"
[ -w "$(dirname -- "$1")" ] || fail 2 "cannot write to $(dirname -- "$1")"

if [ ! -x "$tools/bin/em++" ] && command -v micromamba >/dev/null; then
    say "installing Emscripten in $tools (about 2 GB)"
    micromamba create --yes --quiet --prefix "$tools" --override-channels --channel conda-forge \
        emscripten=4.0.9 eigen=3.4 nlohmann_json cmake ninja >&2 || fail 3 "micromamba could not install Emscripten"
fi
PATH=$tools/bin:$PATH
missing=
for program in em++ emcmake node cmake ninja python3 gzip; do
    command -v "$program" >/dev/null || missing="$missing $program"
done
[ -z "$missing" ] || fail 3 "the playground needs:$missing. Install micromamba, which this script uses to get \
Emscripten from conda-forge, or put Emscripten 4 on PATH and install the headers of Eigen 3.4 and nlohmann/json."

say "compiling the engine to WebAssembly; the first time, this takes several minutes"
if [ ! -f "$build/build.ninja" ]; then
    emcmake cmake -S "$root/app/ringside-web" -B "$build" -G Ninja -DHEADER_PREFIX="$tools" --log-level=WARNING >&2
fi
cmake --build "$build" --parallel "${JOBS:-$(nproc 2>/dev/null || getconf _NPROCESSORS_ONLN)}" >&2
python3 "$root/packaging/playground/assemble.py" -- "$build" "$(em-config EMSCRIPTEN_ROOT)" "$1"
say "wrote $1 ($(($(wc -c <"$1") / 1000)) kB)"
