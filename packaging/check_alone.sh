#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Whether each source that has changed compiles alone, and each header. Builds hide a missing #include: they compile
# several sources of a folder together and share headers. Needs a finished build, whose flags and generated files it uses.
# Usage: packaging/check_alone.sh [BASE | --all]; BASE: the commit to compare with (default: where this branch left
# origin/main; on main itself the newest commit that is a day old). JOBS: how many compilers run at once.
set -eu
cd "$(dirname "$0")/.."
most=40 # files of one check: a minute or two

say() { printf 'check_alone: %s\n' "$*" >&2; }

# The compiler with the flags of this file or, where it is compiled together with others or is a header, of its folder.
compiler_for() {
    folder=$(dirname "$1")
    command=$(grep -F -m 1 -e "-c $PWD/$1\"" "$commands" || true)
    case $1 in
        tests/support/paths.*) folder=tests/CMakeFiles/test-paths.dir ;;
        tests/*) folder=tests/CMakeFiles/suite_system.dir ;; # it links nearly every module
    esac
    while [ -z "$command" ] && [ "$folder" != . ]; do
        command=$(grep -F -m 1 -e " -o $folder/" "$commands" || true)
        folder=$(dirname "$folder")
    done
    printf '%s\n' "$command" | sed -e 's/^ *"command": "//' -e 's/\\"/"/g' -e 's/\\\\/\\/g' -e 's/ -o .*/ -I./' \
        -e 's/^[^ ]*ccache //' -e 's/ -include [^ ]*cmake_pch[^ ]*//' -e 's/ -fpch-preprocess//'
}

check_one() {
    case $1 in
        *.h) echo "#include \"$1\"" | eval "$(compiler_for "$1") -fsyntax-only -x c++ -" ;;
        *) eval "CCACHE_BASEDIR=\$PWD $(command -v ccache || true) $(compiler_for "$1") -fsyntax-only '$1'" ;;
    esac || { say "$1 does not compile on its own; check its includes"; return 1; }
}

base() {
    fork=$(git merge-base HEAD origin/main 2>/dev/null || true)
    if [ -z "$fork" ] || [ "$fork" = "$(git rev-parse HEAD)" ]; then
        fork=$(git rev-list -1 --before='1 day ago' HEAD)
    fi
    echo "${fork:-HEAD~1}"
}

named_since() {
    if [ "$1" = --all ]; then
        git ls-files
    else
        git ls-files --others --exclude-standard
        git diff --name-only --diff-filter=A "$1" # added files have never been compiled alone
        git diff --name-only HEAD
        git log --format= --name-only "$1..HEAD"
    fi
}

# Sources that have changed, the newest first; but for trials by hand, which no build knows the flags of. For a header its source, which includes it before anything else.
changed_since() {
    named_since "$1" | grep -E '\.(h|cpp)$' | grep -vE '^(tests/(soak|bench|tools)|app/ringside-web|packaging/bundle|translations)/' | while read -r file; do
        if [ -f "${file%.h}.cpp" ]; then file=${file%.h}.cpp; fi
        [ ! -f "$file" ] || echo "$file"
    done | awk '!seen[$0]++'
}

for build in build/ci build/release build/dev; do
    commands=$PWD/$build/compile_commands.json
    [ ! -f "$commands" ] || break
done
[ -f "$commands" ] || { say "no build found; build the ci, release or dev preset first"; exit 1; }
if [ "${1:-}" = --one ]; then
    check_one "$2"
    exit
fi

git rev-parse -q --verify HEAD~1 >/dev/null 2>&1 || { say "skipped: no Git history to find changed files in"; exit 0; }
from=${1:-$(base)}
files=$(changed_since "$from")
count=$(printf '%s' "$files" | grep -c . || true)
if [ "$from" = --all ]; then most=$count; fi
if [ "$count" -gt "$most" ]; then say "checking $most of $count changed files; skipping $((count - most))"; fi
printf '%s\n' "$files" | head -n "$most" | xargs -r -n 1 -P "${JOBS:-$(nproc)}" packaging/check_alone.sh --one
