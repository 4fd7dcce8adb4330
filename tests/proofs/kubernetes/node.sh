#!/bin/sh
# Usage: node.sh NAME ADDRESS HUB
# The first process of a node's network, mount, UTS and PID namespaces, started in the node's folder.
set -eu
hostname "$1"
for folder in /run /var/lib /var/log; do mount -t tmpfs tmpfs $folder; done
mount --make-rshared /

# The kubelet would set these for the whole machine. It finds files with the values that it wants.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  file=$(mktemp -p /run)
  echo "${setting#*=}" > "$file"
  mount --bind "$file" "/proc/sys/${setting%=*}"
done

until ip link set eth0 up 2> /dev/null; do sleep 0.1; done
ip link set lo up
ip address add "$2" dev eth0
ip route add default via "$3" dev eth0 onlink
echo 1 > /proc/sys/net/ipv4/ip_forward

containerd --config containerd.toml 2>> containerd.log &
until ctr version > /dev/null 2>&1; do sleep 0.2; done
if [ ! -e imported ]; then ctr --namespace k8s.io images import ../images.tar && touch imported; fi
kubelet --config kubelet.json --kubeconfig "$KUBECONFIG" --root-dir "$PWD/kubelet" --node-ip "$2" 2>> kubelet.log &
kube-proxy --kubeconfig "$KUBECONFIG" --cluster-cidr 10.244.0.0/16 --conntrack-max-per-core 0 \
  --conntrack-tcp-timeout-established 0 --conntrack-tcp-timeout-close-wait 0 2>> kube-proxy.log &
wait
