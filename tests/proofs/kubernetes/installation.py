"""A site on the cluster, installed and operated with the commands of docs/kubernetes.md."""

from __future__ import annotations

import json
import os
import re
import ssl
import subprocess
from collections.abc import Sequence
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import httpx
import trustme
import yaml

from deploy.images.site_settings import TWILIO
from deploy.local.paths import ROOT
from tests.journeys.visitor import Visitor
from tests.proofs.compose_site import MAIL_PORT, SANDBOX, signatures_script
from tests.proofs.helm.api_server import ApiServer
from tests.proofs.helm.release import CHART, NAME, PAGE, Manifest, output_of
from tests.proofs.kubernetes import outside
from tests.proofs.kubernetes.cluster import HUB, Node, search_path
from tests.support.documentation import examples
from tests.support.site import KUBERNETES_SITE, site_file

HOSTS = ("va.localhost", "ansatt.va.localhost")
"""The sandbox calls back only to such names."""
URLS = SimpleNamespace(
    base_url=f"https://{HOSTS[0]}",
    operator_url=f"https://{HOSTS[1]}",
    port=443,
    sandbox_url=SANDBOX,
)
TRAEFIK = "traefik:v3.7.1"
[DOCUMENTED_VALUES] = examples("kubernetes.md", "yaml")
IMAGE = yaml.safe_load(DOCUMENTED_VALUES)["image"]
NEXT_TAG = "next"
TARGETS = re.findall(r"for image in ([a-z ]+);", PAGE)[0].split()
SMALL = {"requests": {"cpu": "10m"}}


class ToLoadBalancer(httpx.HTTPTransport):
    def handle_request(self, request: httpx.Request) -> httpx.Response:
        request.url = request.url.copy_with(scheme="https", host=HUB, port=443)
        request.extensions["sni_hostname"] = request.headers["Host"]
        return super().handle_request(request)


class Installation:
    """Differs from the page in its addresses, its CPU requests, and in having no Prometheus."""

    def __init__(self, api: ApiServer, folder: Path) -> None:
        self.api, self.authority, self._folder = api, trustme.CA(), folder
        self.site = folder / "portal-site"
        self.own = {"site.env": "~/site.env", "cluster.yaml": "~/cluster.yaml --values ~/more.yaml"}
        """What replaces the examples in the page's commands."""
        self.configure()
        (folder / "cluster.yaml").write_text(DOCUMENTED_VALUES)
        processes = yaml.safe_load((CHART / "values.yaml").read_text())["processes"]
        mount = {"name": "bin", "mountPath": "/usr/local/bin/freshclam", "subPath": "freshclam"}
        volume = {"name": "bin", "configMap": {"name": "bin", "defaultMode": 0o755}}
        values = {
            "processes": {name: {"resources": SMALL} for name in processes},
            "rabbitmq": {"replicas": 1},
            "monitoring": {"enabled": False},
            "pods": {"extraVolumes": [volume], "extraVolumeMounts": [mount]},
        }
        (folder / "more.yaml").write_text(json.dumps(values))

    def configure(self, **more: str) -> None:
        """Write `site.env`. It has no telephone provider unless `more` adds one."""
        settings = {
            **KUBERNETES_SITE,
            **outside.SETTINGS,
            **dict.fromkeys(TWILIO, ""),
            "PUBLIC_URL": URLS.base_url,
            "OPERATOR_URL": URLS.operator_url,
            "SMTP_HOST": HUB,
            "SMTP_PORT": str(MAIL_PORT),
            "MAIL_CA": self.authority.cert_pem.bytes().decode().replace("\n", "\\n"),
        }
        site_file(self._folder, **settings | more)

    def use_next_images(self) -> None:
        (self._folder / "cluster.yaml").write_text(
            DOCUMENTED_VALUES.replace(IMAGE["tag"], NEXT_TAG)
        )

    def run(self, part: str, lines: slice = slice(None)) -> str:
        """Run lines of the page's shell block that contains `part`, and return their output."""
        blocks = examples("kubernetes.md", "sh")
        [tool] = (block for block in blocks if block.startswith("tool()"))
        [block] = (block for block in blocks if part in block)
        script = "\n".join(block.splitlines()[lines])
        chart = f"{os.environ['TRAEFIK_CHART']} --set image.tag={TRAEFIK.partition(':')[2]}"
        script = re.sub(r"traefik --repo \S+ --version \S+", chart, script)
        for example, own in self.own.items():
            script = script.replace(example, own)
        environment = self.api.environment | {"PATH": search_path(), "HOME": str(self._folder)}
        command = ["bash", "-ec", f"{tool}\n{script}"]
        return output_of(
            subprocess.run(
                command, cwd=ROOT, env=environment, capture_output=True, text=True, check=False
            )
        )

    def provide(self, nodes: Sequence[Node]) -> None:
        """Create what the page requires of a cluster: volumes, a claim and certificates."""
        default = {"storageclass.kubernetes.io/is-default-class": "true"}
        storage = {
            "apiVersion": "storage.k8s.io/v1",
            "kind": "StorageClass",
            "metadata": {"name": "local", "annotations": default},
            "provisioner": "kubernetes.io/no-provisioner",
            "volumeBindingMode": "WaitForFirstConsumer",
        }
        claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "2Gi"}}}
        freshclam = f'#!/bin/sh\n[ "$1" = --daemon ] || exec sh -c "{signatures_script()}"\n'
        freshclam += "trap exit TERM; sleep infinity & wait\n"
        manifests = [
            storage,
            *(self._volume(node, number) for node in nodes for number in range(4)),
            _core("PersistentVolumeClaim", "backups", spec=claim),
            _core("ConfigMap", "bin", data={"freshclam": freshclam}),
            *map(self._certificate, HOSTS),
        ]
        output_of(self.api.apply(NAME, manifests))

    def _volume(self, node: Node, number: int) -> Manifest:
        name = f"{node.name}-{number}"
        (self._folder / name).mkdir()
        on_node = {"key": "kubernetes.io/hostname", "operator": "In", "values": [node.name]}
        spec = {
            "storageClassName": "local",
            "capacity": {"storage": "2Gi"},
            "accessModes": ["ReadWriteOnce"],
            "local": {"path": str(self._folder / name)},
            "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [on_node]}]}},
        }
        return _core("PersistentVolume", name, spec=spec)

    def _certificate(self, host: str) -> Manifest:
        issued = self.authority.issue_cert(host)
        parts = {"tls.crt": issued.cert_chain_pems[0], "tls.key": issued.private_key_pem}
        data = {name: part.bytes().decode() for name, part in parts.items()}
        return _core("Secret", f"{host}-tls", type="kubernetes.io/tls", stringData=data)

    def visitor(self, portal: str = "contractor", network: int = 0, **options: Any) -> Visitor:
        """Return a client that verifies the ingress's certificate, on one of 256 networks."""
        trust = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.authority.configure_trust(trust)
        transport = ToLoadBalancer(trust, local_address=f"{outside.CLIENTS}.{network}.1")
        return Visitor(URLS, portal, compares=False, transport=transport, **options)


def _core(kind: str, name: str, **fields: Any) -> Manifest:
    return {"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, **fields}
