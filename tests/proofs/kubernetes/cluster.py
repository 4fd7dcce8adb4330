"""Starts and stops a control plane, cluster DNS and nodes. The caller's network is their router."""

from __future__ import annotations

import json
import os
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from deploy.local import conda
from deploy.local.other_suites import unpack
from tests.proofs.compose_site import MAIL_HOST as HUB
from tests.proofs.helm.api_server import ApiServer, api_server
from tests.support.servers.daemon import conda_program, daemon
from tests.support.waiting import until

PAUSE = "pause:1"
PACKAGES = ("kubernetes-node", "kubernetes-server", "kubernetes-client", "kubernetes-helm")
CONTAINERD = """
version = 2
root = "{folder}/containerd"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "{pause}"
restrict_oom_score_adj = true
disable_apparmor = true
cni = {{ bin_dir = "{plugins}", conf_dir = "{folder}/cni" }}
"""
COREFILE = """. {{
    kubernetes cluster.local {{
        kubeconfig {kubeconfig} t
    }}
}}
"""


def search_path() -> str:
    """Install the programs, and return a PATH that has them."""
    folders = [conda.install(package) / "bin" for package in PACKAGES]
    folders.append(unpack("trixie", "containerd") / "usr/bin")
    return os.pathsep.join([*map(str, folders), os.environ["PATH"]])


def ip(*commands: str) -> None:
    subprocess.run(["ip", "-batch", "-"], input="\n".join(commands), text=True, check=True)


@contextmanager
def control_plane(folder: Path) -> Iterator[ApiServer]:
    """Run the control plane and CoreDNS. Packets to a lost node are dropped without an answer."""
    ip("link set lo up", f"address add {HUB} dev lo", "route add blackhole default")
    Path("/proc/sys/net/ipv4/ip_forward").write_text("1")
    with ExitStack() as stack:
        api = stack.enter_context(api_server(folder, HUB))
        common = (f"--kubeconfig={api.kubeconfig}", "--leader-elect=false")
        corefile = folder / "Corefile"
        corefile.write_text(COREFILE.format(kubeconfig=api.kubeconfig))
        for package, program, port, options in (
            ("kubernetes-server", "kube-scheduler", 10259, common),
            (
                "kubernetes-server",
                "kube-controller-manager",
                10257,
                (*common, "--root-ca-file=../ca.pem"),
            ),
            ("coredns", "coredns", 53, (f"-conf={corefile}",)),
        ):
            (folder / program).mkdir()
            command = [str(conda_program(package, program)), *options]
            stack.enter_context(daemon(command, folder / program, {}, (HUB, port)))
        yield api


class Node:
    """A kubelet with containerd and kube-proxy. It imports `images.tar` from `folder`."""

    def __init__(self, number: int, api: ApiServer, folder: Path) -> None:
        self.name, self.address = f"node-{number}", f"{HUB}{number}"
        self._api, self._folder, self._pods = api, folder / self.name, f"10.244.{number}.0/24"
        (self._folder / "cni").mkdir(parents=True)
        plugins = conda.install("cni-plugins") / "lib/cni"
        ranges = {"type": "host-local", "subnet": self._pods, "routes": [{"dst": "0.0.0.0/0"}]}
        network = {
            "cniVersion": "1.0.0",
            "name": "pods",
            "plugins": [{"type": "ptp", "ipam": ranges}],
        }
        kubelet = {
            "apiVersion": "kubelet.config.k8s.io/v1beta1",
            "kind": "KubeletConfiguration",
            "authentication": {"anonymous": {"enabled": True}, "webhook": {"enabled": False}},
            "authorization": {"mode": "AlwaysAllow"},
            "clusterDNS": [HUB],
            "clusterDomain": "cluster.local",
            "resolvConf": "",
            # The nodes share one cgroup tree, in which each would remove the other's pods.
            "cgroupsPerQOS": False,
            "enforceNodeAllocatable": [],
            "failSwapOn": False,
            "imageGCHighThresholdPercent": 100,
            "evictionHard": {"nodefs.available": "0%"},
        }
        for name, text in {
            "containerd.toml": CONTAINERD.format(folder=self._folder, pause=PAUSE, plugins=plugins),
            "cni/pods.conflist": json.dumps(network),
            "kubelet.json": json.dumps(kubelet),
        }.items():
            (self._folder / name).write_text(text)

    def start(self) -> None:
        namespaces = ("--net", "--mount", "--uts", "--pid", "--mount-proc", "--kill-child")
        script = (Path(__file__).with_name("node.sh"), self.name, self.address, HUB)
        self._process = subprocess.Popen(
            ["unshare", *namespaces, "sh", *script],
            cwd=self._folder,
            env={"PATH": search_path(), "KUBECONFIG": str(self._api.kubeconfig)},
            stdout=subprocess.DEVNULL,
        )
        own = Path("/proc/self/ns/net").readlink()
        until(lambda: Path(f"/proc/{self._process.pid}/ns/net").readlink() != own)
        ip(
            f"link add {self.name} type veth peer name eth0 netns {self._process.pid}",
            f"link set {self.name} up",
            f"route add {self.address} dev {self.name}",
            f"route add {self._pods} via {self.address} dev {self.name} onlink",
        )

    def is_ready(self) -> bool:
        assert self._process.poll() is None, f"{self.name} has stopped"
        wait = ("wait", "--for=condition=Ready", "--timeout=2s", f"node/{self.name}")
        return self._api.kubectl(*wait).returncode == 0

    def kill(self) -> None:
        """Stop the node as a power cut does: no connection is closed."""
        if self._process.poll() is None:
            ip(f"link delete {self.name}")
            self._process.kill()
            self._process.wait()
            until(lambda: remove_cgroups(self._folder), what="the end of its containers")


def remove_cgroups(node: Path) -> bool:
    """Remove the cgroups of a killed node's containers. Return False while some are in use."""
    for container in node.glob("containerd/io.containerd.runtime.v2.task/k8s.io/*"):
        for version in ("", "*/"):
            for cgroup in Path("/sys/fs/cgroup").glob(f"{version}k8s.io/{container.name}"):
                try:
                    cgroup.rmdir()
                except OSError:
                    return False
    return True
