"""The example in docs/api.md works against a running portal."""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

from deploy.local.description import Description
from tests.journeys.visitor import Visitor
from tests.support.documentation import example
from tests.support.inputs import INPUTS

SCOPES = ["cases:read", "cases:write", "documents:read", "documents:write"]


def test_the_api_example_submits_a_case_and_downloads_its_receipt(
    testbed: Description, firm_admin: Visitor, tmp_path: Path
) -> None:
    key = firm_admin.post("/firm/api-keys", {"name": "API example", "scopes": SCOPES})
    (tmp_path / "plan.pdf").write_bytes(INPUTS["situasjonsplan.pdf"]())
    (tmp_path / "example.py").write_text(example("api.md", "python"), encoding="utf-8")

    run = subprocess.run(
        [sys.executable, "example.py"],
        cwd=tmp_path,
        env={"PORTAL_URL": testbed.base_url, "API_KEY": key["secret"]},
        capture_output=True,
        text=True,
        check=False,
    )
    firm_admin.request_json("DELETE", f"/firm/api-keys/{key['key_id']}")

    assert re.fullmatch(r"VA-\d{4}-\d{6} received\n", run.stdout), run.stderr
    assert (tmp_path / "receipt.pdf").read_bytes().startswith(b"%PDF-")
    (case,) = firm_admin.get("/cases", params={"q": run.stdout.split()[0]})["items"]
    documents = firm_admin.get(f"/cases/{case['case_id']}/documents")["items"]
    assert "plan.pdf" in [document["filename"] for document in documents]
