"""A client generated from the OpenAPI description runs the programmer's guide as printed."""

from __future__ import annotations

import os
import re
import subprocess
from pathlib import Path

import pytest

from deploy.local.description import Description
from deploy.local.isolated_tools import program
from tests.journeys.conftest import FIRM_ADMIN
from tests.journeys.visitor import Visitor
from tests.support.documentation import example

pytestmark = [pytest.mark.own_portal, pytest.mark.timeout(900), pytest.mark.proof]
GUIDE = "programmers-guide.md"
SCOPES = ["cases:read", "cases:write", "webhooks:manage"]


def test_the_guide_submits_a_case_and_receives_its_webhook(
    testbed: Description, tmp_path: Path
) -> None:
    tools = program("openapi-python-client").parent
    with Visitor(testbed) as firm:
        firm.log_in_anew(*FIRM_ADMIN)
        key = firm.post("/firm/api-keys", {"name": "Guide", "scopes": SCOPES})
    environment = {
        "PATH": f"{tools}:{os.defpath}",
        "PORTAL_URL": testbed.base_url,
        "API_KEY": key["secret"],
        "WEBHOOK_URL": f"{testbed.sandbox_url}/webhooks/guide",
    }

    def run(*command: str) -> str:
        done = subprocess.run(
            command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    run("sh", "-c", example(GUIDE, "sh"))
    (tmp_path / "example.py").write_text(example(GUIDE, "python"), encoding="utf-8")
    assert re.fullmatch(r"VA-\d{4}-\d{6} received\n", run(str(tools / "python"), "example.py"))
    del environment["WEBHOOK_URL"]
    assert re.fullmatch(r"VA-\d{4}-\d{6} received\n", run(str(tools / "python"), "example.py"))
