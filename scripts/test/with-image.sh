#!/usr/bin/env bash
# with-image.sh COMMAND...
# Builds the image from packed/, and runs a command whose podman has it. Needs root, but no
# registry. All processes, mounts, bridges and firewall rules end with the namespaces of this script.
set -euo pipefail
cd "$(dirname "$0")/../.."

if [ $$ -ne 1 ]; then
  command -v podman >/dev/null || { echo "podman is missing: run npm run install:tools -- podman" >&2; exit 1; }
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  chmod 755 "$work"
  TMPDIR=$work unshare --net --pid --fork --kill-child --mount-proc bash scripts/test/with-image.sh "$@"
  exit
fi

ip link set lo up
echo "nameserver 127.0.0.1" >"$TMPDIR/resolv.conf"
mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs /dev/shm
resolver=$(readlink -m /etc/resolv.conf)
[ -e "$resolver" ] || install -D /dev/null "$resolver"
mount --bind "$TMPDIR/resolv.conf" "$resolver"
unset http_proxy https_proxy HTTP_PROXY HTTPS_PROXY

export CONTAINERS_CONF=$TMPDIR/containers.conf CONTAINERS_STORAGE_CONF=$TMPDIR/storage.conf
cat >"$CONTAINERS_CONF" <<END
[containers]
default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
log_driver = "k8s-file"
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "none"
[network]
network_backend = "netavark"
network_config_dir = "$TMPDIR/networks"
END
cat >"$CONTAINERS_STORAGE_CONF" <<END
[storage]
driver = "overlay"
graphroot = "$TMPDIR/storage"
runroot = "/run/containers/storage"
END

# The base image has Node, npm and a shell of this machine.
base=$TMPDIR/base
mkdir -p "$base"/{usr/bin,root,tmp}
ln -s usr/bin "$base/bin"
for program in "$(node -p process.execPath)" /bin/sh /bin/ln /usr/bin/{env,install}; do
  cp "$program" "$base/usr/bin"
  ldd "$program" | grep -o '/[^ ]*' | xargs cp --parents --target-directory "$base"
done
# The loader needs this for libraries outside its default directories.
cp --parents /etc/ld.so.cache "$base"
cp -r "$(dirname "$(readlink -f "$(command -v npm)")")/.." "$base/npm"
ln -s /npm/bin/npm-cli.js "$base/usr/bin/npm"
tar -C "$base" -cf "$base.tar" .
podman import --quiet --change 'ENV PATH=/usr/local/bin:/usr/bin' --change 'ENV npm_config_offline=true' "$base.tar" base
podman build --quiet --format docker --network none --pull-never --layers=false --build-arg BASE=localhost/base \
  --tag holdfast:latest --tag "holdfast:$(node -p 'require("./package.json").version')" \
  --file cluster-configs/container/Containerfile packed

"$@"
