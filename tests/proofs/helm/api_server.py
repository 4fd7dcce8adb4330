"""A real kube-apiserver and etcd. They alone neither schedule nor run pods."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import trustme

from deploy.local import ports
from tests.proofs.helm.release import Manifest, output_of
from tests.support.servers.daemon import conda_program, daemon
from tests.support.waiting import until

HOST, SERVICE_ADDRESS = "127.0.0.1", "10.96.0.1"


@dataclass(frozen=True)
class ApiServer:
    """A running API server, with a kubeconfig for its administrator."""

    kubeconfig: Path

    @property
    def environment(self) -> dict[str, str]:
        """The variables with which `kubectl` in a shell uses this server."""
        programs = conda_program("kubernetes-client", "kubectl").parent
        return {
            "KUBECONFIG": str(self.kubeconfig),
            "HOME": str(self.kubeconfig.parent),
            "PATH": f"{programs}:/usr/bin:/bin",
        }

    def kubectl(self, *arguments: str, text: str = "") -> subprocess.CompletedProcess[str]:
        """Run kubectl with `text` as its input."""
        return subprocess.run(
            ["kubectl", *arguments],
            input=text,
            env=self.environment,
            capture_output=True,
            text=True,
            check=False,
        )

    def apply(self, namespace: str, manifests: list[Manifest]) -> subprocess.CompletedProcess[str]:
        """Apply the manifests. An unknown field or a warning is an error."""
        return self.kubectl(
            *("apply", f"--namespace={namespace}", "--server-side", "--validate=strict"),
            *("--warnings-as-errors", "--filename=-"),
            text=json.dumps({"apiVersion": "v1", "kind": "List", "items": manifests}),
        )

    def get(self, namespace: str, kinds: str) -> dict[str, Manifest]:
        """Return the stored objects of some kinds, by name."""
        found = output_of(self.kubectl("get", kinds, f"--namespace={namespace}", "--output=json"))
        return {each["metadata"]["name"]: each for each in json.loads(found)["items"]}

    def create_restricted_namespace(self, name: str) -> None:
        """Create a namespace that refuses pods, and warns of workloads, above `restricted`."""
        labels = {f"pod-security.kubernetes.io/{way}": "restricted" for way in ("enforce", "warn")}
        metadata = {"name": name, "labels": labels}
        output_of(
            self.apply(name, [{"apiVersion": "v1", "kind": "Namespace", "metadata": metadata}])
        )


@contextmanager
def api_server(folder: Path, host: str = HOST) -> Iterator[ApiServer]:
    """Run both servers, with their files in `folder`, until the block ends."""
    port = ports.assign(("etcd", "etcd-peers", "api"), {}, ())
    etcd_url, peers_url = (f"http://{HOST}:{port[name]}" for name in ("etcd", "etcd-peers"))
    etcd = [
        str(conda_program("etcd", "etcd")),
        *(f"--{flag}={etcd_url}" for flag in ("listen-client-urls", "advertise-client-urls")),
        f"--listen-peer-urls={peers_url}",
    ]
    api = [
        str(conda_program("kubernetes-server", "kube-apiserver")),
        *(f"--etcd-servers={etcd_url}", f"--bind-address={host}", f"--secure-port={port['api']}"),
        *(f"--advertise-address={host}", "--kubelet-preferred-address-types=InternalIP"),
        f"--endpoint-reconciler-type={'none' if host == HOST else 'lease'}",
        *("--tls-cert-file=server.pem", "--tls-private-key-file=server.pem"),
        *("--client-ca-file=ca.pem", "--anonymous-auth=false"),
        *("--service-account-key-file=server.pem", "--service-account-signing-key-file=server.pem"),
        *(f"--service-account-issuer=https://{HOST}", "--service-cluster-ip-range=10.96.0.0/16"),
        "--allow-privileged",  # so that Pod Security, and nothing else, refuses a privileged pod
    ]
    server = ApiServer(_write_credentials(folder, host, port["api"]))
    (folder / "etcd").mkdir()
    with (
        daemon(etcd, folder / "etcd", {}, (HOST, port["etcd"])),
        daemon(api, folder, {}, (host, port["api"])),
    ):
        until(
            lambda: server.kubectl("get", "--raw=/readyz").returncode == 0,
            within=120,
            what="the API server",
        )
        yield server


def _write_credentials(folder: Path, host: str, port: int) -> Path:
    authority, url = trustme.CA(), f"https://{host}:{port}"
    authority.cert_pem.write_to_path(folder / "ca.pem")
    server = authority.issue_cert(host, SERVICE_ADDRESS)
    server.private_key_and_cert_chain_pem.write_to_path(folder / "server.pem")
    client = authority.issue_cert("admin.test", common_name="admin")
    client.private_key_and_cert_chain_pem.write_to_path(folder / "client.pem")
    login = {"client-certificate": "client.pem", "client-key": "client.pem"}
    config = {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": "t", "cluster": {"server": url, "certificate-authority": "ca.pem"}}],
        "users": [{"name": "t", "user": login}],
        "contexts": [{"name": "t", "context": {"cluster": "t", "user": "t"}}],
        "current-context": "t",
    }
    path = folder / "kubeconfig"
    path.touch(mode=0o600)
    path.write_text(json.dumps(config))
    return path
