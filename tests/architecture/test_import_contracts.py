"""Each `.importlinter` contract holds for the repository and detects a planted violation."""

from __future__ import annotations

import re
import shutil
import subprocess
from configparser import ConfigParser
from pathlib import Path

import pytest

from deploy.local import isolated_tools
from tests.architecture.checks.sources import ROOT

COLOUR = re.compile(r"\x1b\[\d+m")
PLANTED = {
    "contracts-only": {
        "gateway/planted_store.py": "from services.identity import store",
        "services/notify/news/planted_foreign.py": "from services.identity import model",
    },
    "gateway-chassis": {
        "gateway/planted_database.py": "from services.chassis.db.work import Work",
        "gateway/planted_token.py": "from services.chassis import tokens",
    },
    "services-below": {"services/identity/store/planted_page.py": "import gateway.settings"},
    "chassis-below": {"services/chassis/planted_case.py": "import services.cases.contract.types"},
    "notify": {
        "services/notify/delivery/planted_up.py": "import services.notify.incidents.pager",
        "services/notify/planted_loose.py": "",
    },
    "identity": {"services/identity/login/planted_up.py": "import services.identity.firms"},
    "cases": {"services/cases/case/planted_up.py": "import services.cases.orders"},
    "case-core": {
        "services/cases/case/planted_plugin.py": "import services.cases.fees",
        "services/cases/case/planted_type.py": "import services.cases.contract.types.owners",
    },
    "documents": {"services/documents/store/planted_up.py": "import services.documents.files"},
    "gateway-layers": {
        "gateway/ui/planted_feature.py": "import gateway.features.seminars",
        "gateway/platform/planted_page.py": "from gateway.ui import page",
    },
    "gateway-features": {
        "gateway/features/cases/planted_up.py": "import gateway.features.drafts",
    },
    "feature-layers": {
        "services/notify/seminars/store/planted_up.py": "import services.notify.seminars.sweeps",
    },
    "portals": {
        "gateway/features/cases/operator/planted_portal.py": (
            "import gateway.features.cases.contractor"
        ),
    },
    "operations": {
        "services/notify/seminars/planted_caller.py": "import services.notify.seminars.operations",
    },
    "pure-domain": {
        "services/cases/domain/planted_query.py": "import sqlalchemy",
        "services/notify/on_call/rules/planted_database.py": "from services.chassis.db import work",
    },
    "contract-imports": {
        "services/cases/contract/planted_clock.py": "from services.chassis import clock",
        "services/notify/contract/planted_table.py": "import sqlalchemy",
    },
    "contracts-apart": {
        "services/documents/contract/planted_other.py": "from services.cases.contract import types",
    },
    "transport": {
        "services/identity/firms/planted_expose.py": (
            "from services.chassis.transport import expose"
        ),
    },
    "nameko": {
        "services/chassis/planted_rpc.py": "import nameko.rpc",
        "services/identity/store/planted_sleep.py": "import eventlet",
    },
    "pika": {
        "gateway/platform/live/planted_publish.py": "import pika",
        "services/chassis/transport/planted_channel.py": "from pika.channel import Channel",
    },
}
"""For each contract, the files to plant that violate it."""


def contracts() -> dict[str, str]:
    """Map each contract's identifier to its name."""
    rules = ConfigParser()
    rules.read(ROOT / ".importlinter")
    sections = [name for name in rules.sections() if name.startswith("importlinter:contract:")]
    return {name.rpartition(":")[2]: rules[name]["name"] for name in sections}


def lint(folder: Path) -> tuple[int, str]:
    """Run import-linter in a folder; return its exit status and output."""
    program = isolated_tools.program("import-linter", "lint-imports")
    done = subprocess.run(
        [program, "--no-cache"],
        cwd=folder,
        env={"PYTHONPATH": str(folder), "COLUMNS": "500"},  # or it wraps long titles
        capture_output=True,
        text=True,
        check=False,
    )
    return done.returncode, COLOUR.sub("", done.stdout + done.stderr)


@pytest.fixture(scope="module")
def report(tmp_path_factory: pytest.TempPathFactory) -> str:
    """Return import-linter's output for a copy of the code that violates every contract."""
    copy = tmp_path_factory.mktemp("tree")
    only_code = shutil.ignore_patterns("__pycache__", "node_modules", "static", "templates")
    for package in ("services", "gateway"):
        shutil.copytree(ROOT / package, copy / package, ignore=only_code)
    shutil.copy(ROOT / ".importlinter", copy)
    for files in PLANTED.values():
        for path, code in files.items():
            (copy / path).write_text(f"{code}\n")
    status, output = lint(copy)
    assert status == 1, output
    return output


def section(report: str, contract: str) -> str:
    """Return the report's section about one broken contract."""
    broken = report.partition("Broken contracts")[2]
    heading = rf"^{re.escape(contract)}\n-+\n"
    found = re.search(rf"{heading}(.*?)(?=^[^\n]+\n-{{5,}}$|\Z)", broken, re.M | re.S)
    return found[1] if found else ""


def test_repository_satisfies_every_contract() -> None:
    status, output = lint(ROOT)
    assert status == 0, output


def test_every_contract_has_a_planted_violation() -> None:
    assert contracts().keys() == PLANTED.keys()


@pytest.mark.parametrize(
    ("contract", "path"),
    [(contract, path) for contract, files in PLANTED.items() for path in files],
)
def test_a_violation_is_reported(report: str, contract: str, path: str) -> None:
    module = path.removesuffix(".py").replace("/", ".")
    assert module in section(report, contracts()[contract])
