"""A site's Secrets and the chart rendered for them, as docs/kubernetes.md describes."""

from __future__ import annotations

import base64
import json
import re
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any

import yaml

from deploy.images.site_files import write
from deploy.local.paths import ROOT, DataFolder
from tests.support.servers.daemon import conda_program
from tests.support.site import KUBERNETES_SITE, site_file

Manifest = dict[str, Any]
CHART = ROOT / "deploy" / "helm" / "entreprenorportalen"
PAGE = (ROOT / "docs" / "kubernetes.md").read_text()
NAME = KUBERNETES_SITE["HELM_RELEASE"]
COMPONENT = "app.kubernetes.io/component"


def helm(*arguments: str | Path, kubeconfig: str = "") -> subprocess.CompletedProcess[str]:
    """Run Helm. Without `kubeconfig` it has no cluster, not even the user's own."""
    command = [conda_program("kubernetes-helm", "helm"), *arguments]
    environment = {"KUBECONFIG": kubeconfig or "/dev/null", "HOME": "/nonexistent"}
    return subprocess.run(command, env=environment, capture_output=True, text=True, check=False)


def output_of(done: subprocess.CompletedProcess[str]) -> str:
    """Return a command's output, or fail the test with its error."""
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr[-4000:]
    return done.stdout


def containers_of(pod: Manifest) -> list[Manifest]:
    """Return a pod's containers, including init containers and sidecars."""
    return [*pod["spec"].get("initContainers", []), *pod["spec"]["containers"]]


def pod_templates(manifests: list[Manifest]) -> Iterator[tuple[Manifest, Manifest]]:
    """Yield each workload with its pod template."""
    for manifest in manifests:
        spec = manifest.get("spec", {})
        if manifest["kind"] == "Pod":
            yield manifest, manifest
        elif template := spec.get("jobTemplate", {}).get("spec", spec).get("template"):
            yield manifest, template


@dataclass
class Release:
    """The generated files of one site, and the values that it is installed with."""

    namespace: str
    folder: Path
    options: tuple[str, ...]

    @classmethod
    def prepare(cls, namespace: str, folder: Path, site: dict[str, str], values: Any) -> Release:
        """Generate the site's files. `values` are added to the page's `cluster.yaml`."""
        write(site_file(folder, **KUBERNETES_SITE | site), DataFolder(folder))
        [documented] = re.findall(r"```yaml\n(.*?)```", PAGE, re.S)
        (folder / "cluster.yaml").write_text(documented)
        (folder / "more.yaml").write_text(json.dumps(values))
        files = ("kubernetes/values.yaml", "cluster.yaml", "more.yaml")
        options = (f"--namespace={namespace}", *(f"--values={folder / name}" for name in files))
        return cls(namespace, folder, options)

    def render(self, *more: str) -> list[Manifest]:
        """Return the chart's manifests, with further Helm arguments."""
        text = output_of(helm("template", NAME, CHART, *self.options, *more))
        return [each for each in yaml.load_all(text, yaml.CSafeLoader) if each]

    @cached_property
    def manifests(self) -> list[Manifest]:
        return self.render()

    @cached_property
    def secrets(self) -> dict[str, dict[str, str]]:
        """The decoded contents of each Secret, by name."""
        found = yaml.safe_load_all((self.folder / "kubernetes/secrets.yaml").read_text())
        return {
            secret["metadata"]["name"]: {
                key: base64.b64decode(value).decode() for key, value in secret["data"].items()
            }
            for secret in found
        }

    def of_kind(self, kind: str) -> dict[str, Manifest]:
        """Return the manifests of one kind, by name."""
        return {each["metadata"]["name"]: each for each in self.manifests if each["kind"] == kind}

    def environment(self, container: Manifest) -> dict[str, str]:
        """Return the variables that the kubelet would give the container."""
        variables: dict[str, str] = {}
        for source in container.get("envFrom", []):
            variables |= self.secrets[source["secretRef"]["name"]]
        return variables | {each["name"]: each["value"] for each in container.get("env", [])}
