#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Runs a command as nobody in a system that has only glibc 2.28, from build/env, and the working directory.
# Needs bubblewrap. Usage: packaging/with_old_glibc.sh [BWRAP OPTIONS] COMMAND...
set -eu
sysroot=$(echo "$(dirname "$(readlink -f "$0")")"/../build/env/*-conda-linux-gnu/sysroot)
if [ ! -f "$sysroot/lib64/libc-2.28.so" ]; then
    echo "ringside: $sysroot has no glibc 2.28; packaging/bundle.sh installs it" >&2
    exit 1
fi
exec bwrap --unshare-all --uid 65534 --gid 65534 --die-with-parent --ro-bind "$sysroot/lib64" /lib64 \
    --ro-bind "$sysroot/usr" /usr --dev /dev --proc /proc --tmpfs /tmp --bind "$PWD" "$PWD" --clearenv \
    --setenv HOME "$PWD" --setenv XDG_RUNTIME_DIR "$PWD" --setenv LANG C.UTF-8 "$@"
