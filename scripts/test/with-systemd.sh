#!/bin/sh
# Usage: with-systemd.sh DIRECTORY UNIT
# Runs one unit from DIRECTORY/units under a real systemd, until a signal ends this script.
# The unit finds DIRECTORY at /run/test, this repository at /run/checkout, and Node.js at /run/node.
# Needs root.
#
# It is a user manager, which changes no settings of the machine. It has its own mounts, process IDs
# and cgroup, because systemd takes charge of all processes in the cgroup where it starts.
set -eu

case ${STAGE:-} in
"")
  STAGE=cgroup exec unshare --mount sh "$0" "$@"
  ;;
cgroup)
  mount -t tmpfs tmpfs /sys/fs/cgroup
  mount -t cgroup2 cgroup2 /sys/fs/cgroup
  group=$(mktemp -d /sys/fs/cgroup/holdfast-XXXXXXXX)
  STAGE=manager setpriv --pdeathsig KILL sh -c 'echo $$ >"$0/cgroup.procs" && exec "$@"' "$group" \
    unshare --cgroup --mount --pid --kill-child --mount-proc sh "$0" "$@" &
  trap 'kill -KILL $!' TERM INT
  wait $! || true
  while grep -q "populated 1" "$group/cgroup.events"; do sleep 0.1; done
  find "$group" -depth -type d -exec rmdir {} +
  ;;
manager)
  mount -t tmpfs tmpfs /sys/fs/cgroup
  mount -t cgroup2 cgroup2 /sys/fs/cgroup
  mount -t tmpfs tmpfs /run
  mkdir -p /run/systemd/system /run/test /run/checkout
  touch /run/node
  mount --bind "$1" /run/test
  mount --bind "$(dirname "$0")/../.." /run/checkout
  mount --bind "$(command -v node)" /run/node
  # A unit that runs as root expects these files of the system manager.
  ln -s /run/test/systemd/inaccessible /run/systemd/inaccessible
  # A killed systemd does not remove the directories of PrivateTmp.
  mount -t tmpfs tmpfs /tmp
  mount -t tmpfs tmpfs /var/tmp
  # Without `exec`: as process 1, systemd would manage the system.
  env -i HOME=/run/test XDG_RUNTIME_DIR=/run/test SYSTEMD_UNIT_PATH=/run/test/units \
    /lib/systemd/systemd --user --log-target=null --unit="$2"
  exit
  ;;
esac
