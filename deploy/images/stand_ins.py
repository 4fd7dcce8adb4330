"""Other makers' images by the names that compose.yaml has, built from Debian's packages.

For a machine that reaches no registry of images. They take the settings that compose.yaml gives.
"""

from __future__ import annotations

import re
import shutil
import tempfile
from pathlib import Path

from deploy.images.build import begin_with, podman
from deploy.images.trial import compose
from deploy.local import conda

HERE = Path(__file__).with_name("stand_ins")
SERVICES = {
    "caddy": "proxy",
    "postgres": "postgres",
    "rabbitmq": "rabbitmq",
    "seaweedfs": "s3",
    "prometheus": "prometheus",
    "alertmanager": "alertmanager",
    "grafana": "grafana",
}
"""Compose services by target of the Containerfile. Grafana's only sleeps: Debian has none."""


def names() -> dict[str, str]:
    """The image of each target, as compose.yaml names it when no variable overrides it."""
    services = compose()["services"]
    return {
        target: re.sub(r"\$\{\w{1,40}:-|\}", "", services[service]["image"])
        for target, service in SERVICES.items()
    }


def build_stand_ins() -> None:
    """Those that are not there yet."""
    with tempfile.TemporaryDirectory() as made:
        context = Path(made)
        shutil.copytree(HERE, context, dirs_exist_ok=True)
        shutil.copy2(conda.install("seaweedfs") / "bin" / "weed", context)
        for target, name in names().items():
            if not podman("images", "--quiet", name):
                options = [*begin_with(context / "Containerfile"), "--target", target]
                podman("build", *options, "--tag", name, made)
