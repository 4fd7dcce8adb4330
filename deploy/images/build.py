"""Build a checkout's images with `docker compose build`, without access to an image registry."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import yaml

from deploy.images.contents import LISTINGS, bill_of_materials
from deploy.images.engine import Engine
from deploy.local.output import echo, long_step
from deploy.local.paths import ROOT


def image(target: str) -> str:
    """Return the image name that compose.yaml uses for a Containerfile target."""
    return f"entreprenorportalen.invalid/{target}"


def compose(checkout: Path = ROOT) -> Any:
    """Return the parsed contents of compose.yaml."""
    return yaml.safe_load((checkout / "deploy" / "compose.yaml").read_text())


def host_network_for_builds(checkout: Path = ROOT) -> str:
    """Return a Compose override for an engine without a bridge. The cache depends on it too."""
    built = (name for name, each in compose(checkout)["services"].items() if "build" in each)
    return json.dumps({"services": {name: {"build": {"network": "host"}} for name in built}})


def build(engine: Engine, checkout: Path = ROOT) -> None:
    """Build every image. The engine must have the base images."""
    with TemporaryDirectory() as site, long_step("Building the images"):
        Path(site, "env").mkdir()
        for name in compose(checkout)["services"]:
            Path(site, "env", f"{name}.env").touch()
        Path(site, "override.json").write_text(host_network_for_builds(checkout))
        own = {"SITE": site, "COMPOSE_FILE": f"compose.yaml:{site}/override.json"}
        command = ("compose", "--profile", "tools", "build")
        engine.docker(*command, cwd=checkout / "deploy", env=engine.environment | own)


def write_bills(engine: Engine, folder: Path) -> None:
    """Write each image's bill of materials to the folder."""
    folder.mkdir(parents=True, exist_ok=True)
    services = compose()["services"].values()
    for target in (each["build"]["target"] for each in services if "build" in each):
        pack = f"cd / && tar -c --ignore-failed-read {' '.join(LISTINGS)} 2> /dev/null"
        command = ["docker", "run", "--rm", "--network=none", image(target), "sh", "-c", pack]
        with TemporaryDirectory() as root:
            packed = subprocess.check_output(command, env=engine.environment)
            subprocess.run(["tar", "-xC", root], input=packed, check=True)
            bill = bill_of_materials(Path(root), target)
        (folder / f"{target}.json").write_text(json.dumps(bill, indent=1))
        size = int(engine.docker("image", "inspect", "--format={{.Size}}", image(target)))
        echo(f"{image(target)}: {size / 1e6:.0f} MB, {len(bill['components'])} packages")
