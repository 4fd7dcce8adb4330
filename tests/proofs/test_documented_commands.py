"""Every command in docs/deployment.md works as written."""

from __future__ import annotations

import json
import os
import shlex
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
import trustme

from deploy.images.engine import compose_engine
from deploy.images.stand_ins import build_stand_ins
from deploy.local import debian
from deploy.local.description import Description
from deploy.local.paths import ROOT, TRAVERSABLE_MODE, DataFolder
from deploy.local.ports import assign
from tests.journeys.cases import sent_in
from tests.proofs import compose_site
from tests.proofs.test_backup import logged_in
from tests.proofs.typed import Typed, commands
from tests.support.waiting import until

pytestmark = pytest.mark.timeout(1200)
ELSEWHERE = {
    "make images": "it builds what is run here, and runs the second half of this file",
    "git checkout COMMIT": "the upgrade proof changes releases",
}
INSTALLED = ("python3 -m venv", ". ", "pip ", "entreprenorportalen ", "BACKUPS=")
SITE = "./entreprenorportalen site"
CONTAINERS = (SITE,)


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
    """Runs on Debian's podman without network access, so the proxy gets no certificate."""
    debian.install(debian.COMPOSE)
    build_stand_ins()
    authority = trustme.CA()
    with folder() as place, compose_engine(place) as environment:
        (place / "old" / "2019-1234").mkdir(parents=True)
        (place / "git").write_text("#!/bin/sh\n")  # the upgrade proof changes releases
        (place / "git").chmod(0o755)
        answers = [
            *compose_site.answers(authority),
            f"--backups={place}/backups",
            f"--cron-file={place}/cron",
        ]
        own = {"site init": f"site init {shlex.join(answers)}", "/old/files": str(place / "old")}
        prebuilt = {tool: {"pull_policy": "never"} for tool in ("backup", "follow", "doctor")}
        (place / "prebuilt.yaml").write_text(json.dumps({"services": prebuilt}))
        environment["COMPOSE_FILE"] = f"compose.yaml:{place / 'prebuilt.yaml'}"
        environment["SITE"] = str(place / "site")
        typed = Typed(environment, own)
        assert "ansatt.va.nordvik.test" in typed.run(f"{SITE} init")
        try:
            with compose_site.mail_server(environment, authority) as inbox:
                invitation = typed.run(f"{SITE} up").split()[-1]
                typed.own["VA-2026-000001"] = compose_site.run_main_job(
                    environment, inbox, invitation
                )
                report = typed.request(f"{SITE} doctor")[1]
            assert "ok        Databases" in report, report
            assert "https://ansatt." in typed.run(f"{SITE} set-up")
            assert has_ipv6_address(environment, place)
            page = ("exec", "proxy", "grep", "-rq", "+4755500098", "/srv/lifeline/outage")
            until(
                lambda: compose(environment, place, *page) == 0, within=120, what="the error page"
            )
            assert "no such case" in typed.run(f"{SITE} compose run --rm -v")
            assert "Saved" in typed.run(f"{SITE} backup")
            # Compose has recreated the servers by now, with new IP addresses.
            until(lambda: is_ready(environment, place), within=120, what="identity with its broker")
            typed.run(f"{SITE} compose stop")
            typed.run(f"{SITE} compose up --detach --wait postgres s3")
            assert "0 differences" in typed.run(f"{SITE} compose run --rm backup restore")
            assert "Saved" in typed.run(f"{SITE} upgrade")
            assert "decided_alone" in typed.run(f"{SITE} compose run --rm follow")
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


@contextmanager
def folder() -> Iterator[Path]:
    """Yield a temporary folder that the database's system user can traverse."""
    with tempfile.TemporaryDirectory(prefix="documented-", ignore_cleanup_errors=True) as made:
        place = Path(made)
        place.chmod(TRAVERSABLE_MODE)
        yield place
