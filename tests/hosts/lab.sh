#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Hosts for tests on one computer: network namespaces NAME0, NAME1, ... at 10.77.0.1, .2, ... on one switch, each with a
# clock, a name and a /dev/shm of its own. For root.
#
#   lab.sh up NAME N                makes NAME0 to NAMEN
#   lab.sh on NAME I COMMAND...     runs it on one of them (it calls itself lab0, lab1, ...)
#   lab.sh at NAME ADDRESS WORDS... the same as ssh would, by its address: for those who start programs with it
#   lab.sh left NAME                the processes that are there, a line each
#   lab.sh link NAME I down|up      pulls its cable, or puts it in
#   lab.sh way NAME I J add|del     the first one does not reach the other any more, or again
#   lab.sh rate NAME I MBIT|off     limits both directions of its cable, or removes the limit
#   lab.sh down NAME                ends all that is there, and the hosts
#   lab.sh sshd NAME I DIR          an ssh server there; DIR/client is the configuration for those who call
#   lab.sh slurm NAME N DIR         Slurm with its controller on NAME0 and a node on NAME1 to NAMEN;
#                                   SLURM_CONF=DIR/slurm.conf for srun. DIR: absolute, new, root's
#   lab.sh slurm-down DIR
set -eu
act=$1 name=$2
shift 2

# `ip netns exec` would hide the cgroups, without which slurmd gives up.
on() {
    number=$1
    shift
    # Offsets of a time namespace hold for children, hence --fork.
    exec nsenter --net="/run/netns/$name$number" unshare --uts --mount --time --monotonic "$((number * 5000))" \
        --fork --kill-child sh -c 'hostname "lab$0" && mount -t tmpfs none /dev/shm && exec "$@"' "$number" "$@"
}

hosts() { ip netns list 2>/dev/null | grep -oE "^$name(net|[0-9]+)\\b" || true; }

up() {
    ip netns add "${name}net"
    ip -n "${name}net" link add switch type bridge
    ip -n "${name}net" link set switch up
    for i in $(seq 0 "$1"); do
        ip netns add "$name$i"
        ip link add "port$i" netns "${name}net" type veth peer name eth0 netns "$name$i"
        ip -n "${name}net" link set "port$i" master switch up
        ip -n "$name$i" addr add "10.77.0.$((i + 1))/24" dev eth0
        ip -n "$name$i" link set lo up
        ip -n "$name$i" link set eth0 up
    done
}

left() {
    for host in $(hosts); do
        for process in $(ip netns pids "$host"); do
            echo "$host $process $(tr '\0' ' ' <"/proc/$process/cmdline" 2>/dev/null || true)"
        done
    done
}

down() {
    for host in $(hosts); do
        for process in $(ip netns pids "$host"); do kill -9 "$process" 2>/dev/null || true; done
        ip netns del "$host"
    done
}

rate() {
    for end in "$name$1 eth0" "${name}net port$1"; do
        if [ "$2" = off ]; then
            tc -n "${end% *}" qdisc del dev "${end#* }" root 2>/dev/null || true
        else
            tc -n "${end% *}" qdisc replace dev "${end#* }" root tbf rate "$2mbit" burst 4kb latency 400ms
        fi
    done
}

ssh_server() {
    number=$1 folder=$2
    mkdir -p /run/sshd "$folder"
    for key in host user; do [ -e "$folder/$key" ] || ssh-keygen -q -t ed25519 -N '' -f "$folder/$key"; done
    cat >"$folder/server" <<X
HostKey $folder/host
AuthorizedKeysFile $folder/user.pub
StrictModes no
UsePAM no
PidFile none
PermitRootLogin yes
X
    {
        printf 'Host lab%s\n  HostName 10.77.0.%s\n' "$number" "$((number + 1))"
        printf '  IdentityFile %s/user\n  UserKnownHostsFile %s/known\n  StrictHostKeyChecking accept-new\n' "$folder" "$folder"
    } >>"$folder/client"
    # sshd exits with 0 before its daemon listens, or fails to.
    (on "$number" /usr/sbin/sshd -f "$folder/server" -E "$folder/lab$number.log")
    for _ in $(seq 100); do
        [ -z "$(on "$number" ss -ltnH 'sport = :22')" ] || return 0
        sleep 0.1
    done
    echo "sshd does not listen on lab$number: $(cat "$folder/lab$number.log")" >&2
    return 1
}

slurm() {
    nodes=$1 folder=$2
    mkdir -p "$folder/state"
    head -c 128 /dev/urandom >"$folder/key"
    chmod 600 "$folder/key"
    {
        cat <<X
ClusterName=lab
SlurmctldHost=lab0(10.77.0.1)
SlurmUser=root
AuthType=auth/munge
AuthInfo=socket=$folder/munge
CredType=cred/munge
StateSaveLocation=$folder/state
SlurmdSpoolDir=$folder/%n
SlurmctldPidFile=$folder/lab0.pid
SlurmdPidFile=$folder/%n.pid
SlurmctldLogFile=$folder/lab0.log
SlurmdLogFile=$folder/%n.log
ProctrackType=proctrack/linuxproc
TaskPlugin=task/affinity
SelectType=select/cons_tres
SelectTypeParameters=CR_Core
SlurmdParameters=config_overrides
ReturnToService=2
SlurmdTimeout=10
KillWait=2
PartitionName=lab Nodes=lab[1-$nodes] Default=YES MaxTime=5
X
        for i in $(seq "$nodes"); do echo "NodeName=lab$i NodeAddr=10.77.0.$((i + 1)) CPUs=2"; done
    } >"$folder/slurm.conf"
    export SLURM_CONF="$folder/slurm.conf"
    munged --force --socket="$folder/munge" --key-file="$folder/key" --pid-file="$folder/munged.pid" \
        --log-file="$folder/munged.log" --seed-file="$folder/seed"
    (on 0 slurmctld -f "$SLURM_CONF")
    for i in $(seq "$nodes"); do
        mkdir "$folder/lab$i"
        (on "$i" slurmd -f "$SLURM_CONF" -N "lab$i")
    done
    # Slurm's tools wait for minutes for a controller that is not there.
    for _ in $(seq 100); do
        [ "$(on 0 timeout 1 sinfo -h -t idle -o %D)" = "$nodes" ] && return
        sleep 0.1
    done
    echo "the nodes of Slurm did not come up; see $folder" >&2
    return 1
}

case $act in
on) on "$@" ;;
at) address=$1 && shift && on "$((${address##*.} - 1))" sh -c "$*" ;;
up) up "$1" ;;
left) left ;;
link) ip -n "${name}net" link set "port$1" "$2" ;;
way) ip -n "$name$1" route "$3" unreachable "10.77.0.$(($2 + 1))" ;;
rate) rate "$1" "$2" ;;
down) down ;;
sshd) ssh_server "$1" "$2" ;;
slurm) slurm "$1" "$2" ;;
slurm-down) for file in "$name"/*.pid; do [ ! -e "$file" ] || kill "$(cat "$file")" 2>/dev/null || true; done ;;
*) sed -n '3,20s/^# \{0,1\}//p' "$0" >&2 && exit 2 ;;
esac
