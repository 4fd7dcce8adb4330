"""Every image has an exact version, and it is the tested one where the tests can run it."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

import pytest

from deploy.images.contents import SBOM, locked_bill
from deploy.images.stand_ins import names
from deploy.local.paths import ROOT

EXACT = r"""(?x)
    (caddy|rabbitmq|prom/\w+|grafana/grafana):v?\d+\.\d+\.\d+
  | (python|node):\d+\.\d+\.\d+-[a-z-]+
  | (postgres|debian|chrislusf/seaweedfs):\d+\.\d+(-[a-z]+)?
"""


def test_every_third_party_image_has_an_exact_version() -> None:
    assert len(names()) == 10
    assert [image for image in names() if not re.fullmatch(EXACT, image)] == []


@pytest.mark.parametrize(
    ("files", "starts"), [([], True), (["PG_VERSION"], False), (["PG_VERSION", "17/x"], True)]
)
def test_postgres_creates_no_empty_databases_beside_earlier_ones(files, starts, tmp_path) -> None:
    for name in files:
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text("15")
    command = ["sh", str(ROOT / "deploy/postgres/start.sh"), "true"]
    environment = {"PATH": "/usr/bin:/bin", "PGDATA": str(tmp_path / "17")}

    assert (subprocess.run(command, env=environment, check=False).returncode == 0) is starts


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
