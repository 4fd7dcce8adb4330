"""Every image has an exact version, and it is the tested one where the tests can run it."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

import pytest

from deploy.images.contents import SBOM, locked_bill
from deploy.images.stand_ins import names
from deploy.images.trial import compose
from deploy.local import conda
from deploy.local.paths import ROOT
from deploy.local.server_files import OLDEST_POSTGRES

EXACT = r"""(?x)
    (caddy|rabbitmq|prom/\w+|grafana/grafana):v?\d+\.\d+\.\d+
  | (python|node):\d+\.\d+\.\d+-[a-z-]+
  | (postgres|debian|chrislusf/seaweedfs):\d+\.\d+(-[a-z]+)?
"""


def test_every_third_party_image_has_an_exact_version() -> None:
    containerfile = (ROOT / "deploy" / "images" / "Containerfile").read_text()
    bases = re.findall(r"^ARG \w+=(\S+)", containerfile, re.M)
    others = [each for each in compose()["services"].values() if ".invalid/" not in each["image"]]

    assert (len(bases), len(others)) == (3, len(names()))
    assert [image for image in [*bases, *names().values()] if not re.fullmatch(EXACT, image)] == []


def test_compose_pins_the_tested_versions() -> None:
    tags = {server: image.partition(":")[2] for server, image in names().items()}

    assert {package: tags[package.removesuffix("-server")] for package in conda.VERSIONS} == (
        conda.VERSIONS
    )
    # Debian decides the minor version that the tests run.
    assert tags["postgres"].startswith(f"{OLDEST_POSTGRES}.")


@pytest.mark.parametrize(
    ("image", "flags", "starts"),
    [
        ("4.2.5", None, True),
        ("4.2.5", "[khepri_db,'rabbitmq_4.1.0',\n 'rabbitmq_4.2.0',rabbitmq_mqtt_qos0].", True),
        ("4.2.5", "[khepri_db,'rabbitmq_4.2.0','rabbitmq_4.3.0'].", False),
        ("4.3.5", "[khepri_db,'rabbitmq_4.2.0','rabbitmq_4.3.0'].", True),
        ("4.10.0", "['rabbitmq_4.9.0'].", True),
    ],
)
def test_rabbitmq_does_not_start_on_a_volume_of_a_newer_series(
    image: str, flags: str | None, starts: bool, tmp_path: Path
) -> None:
    if flags:
        (tmp_path / "rabbit@rabbitmq-feature_flags").write_text(flags)
    command = ["sh", str(ROOT / "deploy/rabbitmq/start.sh"), str(tmp_path), "echo", "started"]
    environment = {"PATH": "/usr/bin:/bin", "RABBITMQ_VERSION": image}

    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)

    assert (done.stdout == "started\n", "RABBITMQ_TAG" in done.stderr) == (starts, not starts)


def test_the_sbom_lists_the_locked_packages() -> None:
    assert SBOM.read_text() == locked_bill(), "run python3 -m deploy.images.contents"
