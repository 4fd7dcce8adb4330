"""Substitutes for the third-party images in compose.yaml, built from Debian's packages.

They serve hosts without access to an image registry, and accept the same settings.
"""

from __future__ import annotations

import re
import shutil
import tempfile
from pathlib import Path

from deploy.images.build import base_image_options, podman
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
"""The Compose service of each Containerfile target. Debian has no Grafana, so that one sleeps."""


def names() -> dict[str, str]:
    """Return each target's default image name from compose.yaml."""
    services = compose()["services"]
    return {
        target: re.sub(r"\$\{\w{1,40}:-|\}", "", services[service]["image"])
        for target, service in SERVICES.items()
    }


def build_stand_ins() -> None:
    """Build the substitute images that do not exist yet."""
    with tempfile.TemporaryDirectory() as made:
        context = Path(made)
        shutil.copytree(HERE, context, dirs_exist_ok=True)
        shutil.copy2(conda.install("seaweedfs") / "bin" / "weed", context)
        for target, name in names().items():
            if not podman("images", "--quiet", name):
                options = [*base_image_options(context / "Containerfile"), "--target", target]
                podman("build", *options, "--tag", name, made)
