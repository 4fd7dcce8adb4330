"""Every command in docs/deployment.md works as written."""

from __future__ import annotations

import json
import os
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from deploy.images.engine import compose_engine
from deploy.images.stand_ins import build_stand_ins
from deploy.local import debian
from deploy.local.description import Description
from deploy.local.paths import ROOT, TRAVERSABLE_MODE, DataFolder
from deploy.local.ports import assign
from tests.journeys.cases import sent_in
from tests.proofs.test_backup import logged_in
from tests.proofs.typed import Typed, commands
from tests.support.waiting import until

pytestmark = pytest.mark.timeout(1200)
ELSEWHERE = {
    "make images": "it builds what is run here, and runs the second half of this file",
    "git rev-parse HEAD": "the upgrade proof changes releases",
    "git pull --ff-only": "the upgrade proof changes releases",
    "git checkout COMMIT": "the upgrade proof changes releases",
}
INSTALLED = ("python3 -m venv", ". ", "pip ", "entreprenorportalen ", "BACKUPS=")
CONTAINERS = ("docker ", "python3 -m deploy.images", "export ", "cd ")


@pytest.mark.proof
def test_single_machine_commands_work() -> None:
    with folder() as place:
        data, ports = DataFolder(place / "data"), assign(("PORT", "SANDBOX_PORT"), {}, ())
        (place / "backups").mkdir()
        environment = {name: str(port) for name, port in ports.items()} | {"DATA": str(data.root)}
        typed = Typed(environment, {"/mnt/backups": str(place / "backups")})
        with typed.running("make up ARGS=--no-seed"):
            until(data.ready.exists, within=240, what="an empty portal")
            assert "/invitasjon/" in typed.run("make set-up")
            typed.run("make down")
        with typed.running("make up"):
            until(data.ready.exists, within=600, what="the portal with demo data")
            with logged_in(Description.read_from(data.description)) as firm:
                case = sent_in(firm, "RORM")
            typed.own["VA-2026-000001"] = case["number"]
            assert "gateway" in typed.run("make status")
            assert "case_submitted" in typed.run("make follow")
            assert "ok        Databases" in typed.request("make doctor")[1]
            typed.run("make backup")
            typed.run("make down")
        assert "0 differences" in typed.run("make restore")
        with typed.running("make up"):
            until(data.ready.exists, within=240, what="the portal that was restored")
            assert firm_sees(data, case["case_id"]) == case["number"]
            typed.run("make down")
    others = {each for each in commands() if not each.startswith((*CONTAINERS, *INSTALLED))}
    assert others - typed.tried == set(ELSEWHERE)


def firm_sees(data: DataFolder, case_id: str) -> str:
    """Log in as the firm and return the case's number."""
    with logged_in(Description.read_from(data.description)) as firm:
        return str(firm.get(f"/cases/{case_id}")["number"])


@pytest.mark.skipif("CONTAINERS" not in os.environ, reason="`make images` tries it")
def test_container_deployment_commands_work() -> None:
    """Runs on Debian's podman without network access, so no certificate, SMS or mail is
    exchanged.
    """
    debian.install(debian.COMPOSE)
    build_stand_ins()
    with folder() as place, compose_engine(place) as environment:
        for name in ("backups", "old"):
            (place / name).mkdir()
            (place / name).chmod(0o777)
        (place / "old" / "2019-1234").mkdir()
        (place / "site.env").write_text(filled_in())
        own = {
            "site.env": str(place / "site.env"),
            "/etc/entreprenorportalen": str(place / "site"),
            "/mnt/backups": str(place / "backups"),
            "/old/files": str(place / "old"),
            " --build": "",  # already built; Docker's builder is unavailable
        }
        prebuilt = {tool: {"pull_policy": "never"} for tool in ("backup", "follow", "doctor")}
        (place / "prebuilt.yaml").write_text(json.dumps({"services": prebuilt}))
        environment["COMPOSE_FILE"] = f"compose.yaml:{place / 'prebuilt.yaml'}"
        typed = Typed(environment, own)
        typed.run("python3 -m deploy.images")
        typed.run("export SITE=")
        typed.run("cd deploy")
        try:
            typed.run("docker compose up --build --detach")
            set_up = "docker compose exec identity"
            until(lambda: typed.request(set_up)[0] == 0, within=300, what="identity")
            assert "https://operator." in typed.run(set_up)
            assert has_ipv6_address(environment, place)
            page = ("exec", "proxy", "grep", "-rq", "+4755500098", "/srv/lifeline/outage")
            until(
                lambda: compose(environment, place, *page) == 0, within=120, what="the error page"
            )
            assert "no such case" in typed.run("docker compose run --rm -v")
            assert "Saved" in typed.run("docker compose run --rm backup")
            # Compose has recreated the servers by now, with new IP addresses.
            until(lambda: is_ready(environment, place), within=120, what="identity with its broker")
            typed.run("docker compose stop")
            typed.run("docker compose up --detach --wait postgres s3")
            assert "0 differences" in typed.run("docker compose run --rm backup restore")
            typed.run("docker compose up --detach")
            assert "There is no case" in typed.request("docker compose run --rm follow")[1]
        finally:
            clean_up(environment, place)
    assert {each for each in commands() if each.startswith(CONTAINERS)} == typed.tried


def has_ipv6_address(environment: dict[str, str], place: Path) -> bool:
    """Return whether the engine can forward IPv6 connections to the proxy without relaying them."""
    return compose(environment, place, "exec", "proxy", "grep", "^fd", "/proc/net/if_inet6") == 0


def is_ready(environment: dict[str, str], place: Path) -> bool:
    """Return whether identity's readiness check passes."""
    ask = "from urllib.request import urlopen; urlopen('http://127.0.0.1:9090/readyz')"
    return compose(environment, place, "exec", "identity", "python", "-c", ask) == 0


def clean_up(environment: dict[str, str], place: Path) -> None:
    """Remove the containers, networks and volumes."""
    compose(environment, place, "--profile", "tools", "down", "--volumes", "--timeout", "20")


def compose(environment: dict[str, str], place: Path, *arguments: str) -> int:
    """Run an undocumented `docker compose` command and return its exit status."""
    site = {**environment, "SITE": str(place / "site")}
    command = ["docker", "compose", *arguments]
    return subprocess.run(command, cwd=ROOT / "deploy", env=site, check=False).returncode


def filled_in() -> str:
    """Return site.example with its placeholders filled in."""
    text = (ROOT / "deploy" / "images" / "site.example").read_text(encoding="utf-8")
    numbered = text.replace("+4700000000", "+4790000001")
    return numbered.replace(".example", ".test").replace("0000000", "1234567")


@contextmanager
def folder() -> Iterator[Path]:
    """Yield a temporary folder that the database's system user can traverse."""
    with tempfile.TemporaryDirectory(prefix="documented-", ignore_cleanup_errors=True) as made:
        place = Path(made)
        place.chmod(TRAVERSABLE_MODE)
        yield place
