#!/usr/bin/env bash
# with-kubernetes.sh DIRECTORY IMAGE_ARCHIVE COMMAND...
# Starts a Kubernetes of one machine, loads the archive ("-" for none), runs the command, and removes the cluster.
# The exit status is that of the command. It has KUBECONFIG, kubectl, helm and ctr, and can reach pods and services.
#
# The API server stores its data in this clone's holdfast-etcd.
# VOLUMES is the number of local volumes in the default storage class. None is used twice. Default: 80
#
# Real: API server, controllers, scheduler, kubelet, kube-proxy, containerd, and CoreDNS with a cache of 30 s.
# Missing: a second machine, network policies (accepted, not enforced), and sizes of volumes (not enforced).
# The requests of all pods must fit this machine: on a small one, give the chart --set resources.requests.cpu=50m.
# The image localhost/busybox:1 is always there. DIRECTORY keeps tools/ for the next run, and logs/.
# From another terminal, DIRECTORY/enter COMMAND... runs a command in the same surroundings.
#
# Needs root, Debian 12 on amd64 with cgroup v1, micromamba, runc, iptables, ip and openssl. It installs only into
# DIRECTORY, and has its own network, mount, process, host name and cgroup namespaces.
set -euo pipefail
[ $# -ge 3 ] || { sed -n '2,/^set/s/^# \?//p' "$0" >&2; exit 2; }
mkdir -p "$1"
dir=$(realpath "$1") archive=$2
tools=$dir/tools state=$dir/state logs=$dir/logs
# Lines of "CONTROLLERS PATH" for this process.
hierarchies() { awk -F: '$2 != "" { print $2, $3 }' /proc/self/cgroup; }

if [ $$ -ne 1 ]; then
  [ -d /sys/fs/cgroup/memory ] || { echo "this script knows only cgroup v1" >&2; exit 1; }
  exec 9>"$dir/lock"
  flock -n 9 || { echo "another cluster runs in $dir" >&2; exit 1; }
  if [ ! -e "$tools/complete" ]; then
    micromamba create -q -y -p "$tools" -c conda-forge kubernetes-{server,node,client}=1.34.3 \
      kubernetes-helm=4.2.0 coredns=1.8.4 >/dev/null
    (cd "$tools" && apt-get -qq -o APT::Sandbox::User=root download containerd containernetworking-plugins busybox-static)
    for package in "$tools"/*.deb; do dpkg -x "$package" "$tools/debian"; done
    touch "$tools/complete"
  fi
  rm -rf "$state" "$logs"
  mkdir -p "$state" "$logs"

  # The cluster sees new children of our own cgroups as its roots, so our limits apply to it.
  groups=() child=
  down() {
    [ -z "$child" ] || kill -KILL "$child" 2>/dev/null || true
    for group in "${groups[@]}"; do
      for _ in $(seq 60); do find "$group" -depth -type d -delete 2>/dev/null && break || sleep 0.5; done
    done
    rm -rf "$state" "$dir/enter"
  }
  trap down EXIT
  trap 'exit 130' INT TERM
  while read -r name path; do
    parent=/sys/fs/cgroup/${name#name=}$path
    mkdir "$parent/kubernetes-$$"
    groups+=("$parent/kubernetes-$$")
    [ "$name" != cpuset ] || for file in cpuset.{cpus,mems}; do cat "$parent/$file" >"${groups[-1]}/$file"; done
  done < <(hierarchies)
  (
    for group in "${groups[@]}"; do echo $BASHPID >"$group/cgroup.procs"; done
    exec unshare --net --mount --uts --ipc --cgroup --pid --fork --kill-child --mount-proc bash "$0" "$@"
  ) <&0 &
  child=$!
  cat >"$dir/enter" <<END
#!/bin/sh
exec nsenter --all --target \$(pgrep -P $child) bash -c '. "$state/env"; cd "\$0"; exec "\$@"' "\$PWD" "\$@"
END
  chmod +x "$dir/enter"
  status=0
  wait $child || status=$?
  child=
  exit $status
fi

shift 2
address=10.200.0.1
cat >"$state/env" <<END
export PATH="$tools/bin:$tools/debian/usr/bin:\$PATH" {TEST_,}KUBECONFIG="$state/kubeconfig" KUBECACHEDIR="$state/cache"
export CONTAINERD_NAMESPACE=k8s.io
unset http_proxy https_proxy HTTP_PROXY HTTPS_PROXY
END
. "$state/env"
start() { "${@:2}" >"$logs/$1.log" 2>&1 </dev/null & }
await() {
  for _ in $(seq 180); do "$@" >/dev/null 2>&1 && return || sleep 1; done
  echo "never succeeded: $*; see $logs" >&2
  exit 1
}

# Mounts. Some of the programs write to fixed places.
hostname machine
mount -t sysfs sysfs /sys
mount -t tmpfs tmpfs /sys/fs/cgroup
while read -r name _; do
  mkdir "/sys/fs/cgroup/${name#name=}"
  mount -t cgroup -o "${name/#name=/none,name=}" cgroup "/sys/fs/cgroup/${name#name=}"
done < <(hierarchies)
for place in /run /var/lib /var/log; do mount -t tmpfs tmpfs $place; done
# The kubelet insists on these values, which would apply to the whole machine. It reads them from plain files.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  file=$(mktemp -p /run)
  echo "${setting#*=}" >"$file"
  mount --bind "$file" "/proc/sys/${setting%=*}"
done
echo "nameserver $address" >"$state/resolv.conf"
resolver=$(readlink -m /etc/resolv.conf)
[ -e "$resolver" ] || install -D /dev/null "$resolver"
mount --bind "$state/resolv.conf" "$resolver"
mount --make-rshared /

# The network. A bridge without a fixed hardware address changes it when pods come and go.
ip link set lo up
ip link add pods address 02:00:00:00:00:01 type bridge
ip address add $address/16 dev pods
ip link set pods up
ip route add default dev pods
echo 1 >/proc/sys/net/bridge/bridge-nf-call-iptables
mkdir "$state/cni"
cat >"$state/cni/pods.conflist" <<END
{ "cniVersion": "1.0.0", "name": "pods", "plugins": [{ "type": "bridge", "bridge": "pods", "isDefaultGateway": true,
  "hairpinMode": true, "ipam": { "type": "host-local", "subnet": "10.200.0.0/16" } }] }
END

# The control plane. All its parts share one certificate.
cert=$state/cert key=$state/key
openssl req -x509 -newkey rsa:2048 -nodes -days 7 -subj /O=system:masters/CN=admin -keyout "$key" -out "$cert" \
  -addext "subjectAltName=IP:$address,IP:10.96.0.1,DNS:kubernetes.default.svc" 2>/dev/null
install -m 600 /dev/stdin "$KUBECONFIG" <<END
current-context: local
contexts: [{ name: local, context: { cluster: local, user: local } }]
clusters: [{ name: local, cluster: { server: "https://$address:6443", certificate-authority: "$cert" } }]
users: [{ name: local, user: { client-certificate: "$cert", client-key: "$key" } }]
END
store=http://127.0.0.1:6379
start etcd node "$(dirname "$0")/../../packages/holdfast/bin/holdfast-etcd.mjs" --data-dir "$state/etcd" --listen-client-urls $store --advertise-client-urls $store
await bash -c ': </dev/tcp/127.0.0.1/6379'
start apiserver kube-apiserver --etcd-servers $store --advertise-address $address --authorization-mode RBAC \
  --service-cluster-ip-range 10.96.0.0/16 --client-ca-file "$cert" --tls-cert-file "$cert" --tls-private-key-file "$key" \
  --service-account-issuer https://kubernetes.default.svc --service-account-key-file "$cert" \
  --service-account-signing-key-file "$key" --kubelet-preferred-address-types InternalIP \
  --kubelet-client-certificate "$cert" --kubelet-client-key "$key"

# The runtime, and an image that also serves as the sandbox of each pod.
cat >"$state/containerd.toml" <<END
version = 2
root = "$state/containerd"
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/busybox:1"
restrict_oom_score_adj = true
disable_apparmor = true
cni = { bin_dir = "$tools/debian/usr/lib/cni", conf_dir = "$state/cni" }
END
start containerd containerd --config "$state/containerd.toml"
image=$state/busybox
install -D "$tools/debian/bin/busybox" "$image/root/bin/busybox"
chroot "$image/root" /bin/busybox --install -s /bin
tar -C "$image/root" -cf "$image/layer.tar" .
cat >"$image/config.json" <<END
{ "architecture": "amd64", "os": "linux", "config": { "Env": ["PATH=/bin"], "Cmd": ["sleep", "9999999"] },
  "rootfs": { "type": "layers", "diff_ids": ["sha256:$(sha256sum <"$image/layer.tar" | cut -c-64)"] } }
END
echo '[{ "Config": "config.json", "RepoTags": ["localhost/busybox:1"], "Layers": ["layer.tar"] }]' >"$image/manifest.json"
await ctr version
tar -C "$image" -c manifest.json config.json layer.tar | ctr images import - >/dev/null
[ "$archive" = - ] || ctr images import "$archive" >/dev/null

await kubectl get --raw /readyz
common=(--kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0)
start controllers kube-controller-manager "${common[@]}" --root-ca-file "$cert" --service-account-private-key-file "$key" \
  --flex-volume-plugin-dir "$state/plugins"
start scheduler kube-scheduler "${common[@]}"
cat >"$state/kubelet.yaml" <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: { x509: { clientCAFile: "$cert" } }
clusterDNS: [$address]
clusterDomain: cluster.local
featureGates: { KubeletInUserNamespace: true }
protectKernelDefaults: true
oomScoreAdj: 0
failSwapOn: false
evictionHard: { memory.available: "0%" }
imageGCHighThresholdPercent: 100
podLogsDir: "$logs/pods"
volumePluginDir: "$state/plugins"
END
start kubelet kubelet --config "$state/kubelet.yaml" --kubeconfig "$KUBECONFIG" --root-dir "$state/kubelet" --node-ip $address
# The size of the connection table would apply to the whole machine too.
start proxy kube-proxy --kubeconfig "$KUBECONFIG" --cluster-cidr 10.200.0.0/16 --conntrack-max-per-core 0 --oom-score-adj 0
cat >"$state/Corefile" <<END
. {
  bind $address
  errors
  kubernetes cluster.local in-addr.arpa {
    kubeconfig $KUBECONFIG local
    ttl 30
  }
  cache 30
}
END
start dns coredns -conf "$state/Corefile"

{
  cat <<END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: local, annotations: { storageclass.kubernetes.io/is-default-class: "true" } }
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
END
  for n in $(seq "${VOLUMES:-80}"); do
    mkdir -p "$state/volumes/volume-$n/lost+found"
    cat <<END
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: volume-$n }
spec:
  storageClassName: local
  capacity: { storage: 100Gi }
  accessModes: [ReadWriteOnce]
  local: { path: "$state/volumes/volume-$n" }
  nodeAffinity:
    required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: Exists }] }] }
END
  done
} | kubectl create -f - >/dev/null
await kubectl wait --for condition=Ready node/machine --timeout 1s
await kubectl get serviceaccount default
await getent hosts kubernetes.default.svc.cluster.local
echo "Kubernetes is up" >&2
# When this process ends, the kernel ends all others of the namespace.
"$@"
