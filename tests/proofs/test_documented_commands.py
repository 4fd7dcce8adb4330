"""The commands for one machine in docs/deployment.md work as written."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from deploy.local.description import Description
from deploy.local.paths import TRAVERSABLE_MODE, DataFolder
from deploy.local.ports import assign
from tests.journeys.cases import sent_in
from tests.proofs.test_backup import logged_in
from tests.proofs.typed import Typed, commands
from tests.support.waiting import until

pytestmark = pytest.mark.timeout(1200)
ELSEWHERE = {
    "make images": "it runs test_compose_site.py",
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


@contextmanager
def folder() -> Iterator[Path]:
    """Yield a temporary folder that the database's system user can traverse."""
    with tempfile.TemporaryDirectory(prefix="documented-", ignore_cleanup_errors=True) as made:
        place = Path(made)
        place.chmod(TRAVERSABLE_MODE)
        yield place
