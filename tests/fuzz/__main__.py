"""`make fuzz`: fuzz the API from its OpenAPI document, logged in with each role.

Schemathesis sends valid and invalid requests and checks for server errors and undocumented
statuses, content types and bodies. `ROLES=editor,duty` selects roles, `EXAMPLES` sets the number of
requests per operation beyond the per-field ones, and `SEED` makes them reproducible.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from urllib.parse import urlsplit

from deploy.local.description import Description
from deploy.local.isolated_tools import program
from gateway.settings import Portal
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.visitor import Visitor
from tests.proofs.authorization.rules import rules

OPTIONS = Path(__file__).with_name("schemathesis.toml")
ENDS_SESSIONS = "DELETE /api/v1/sessions"
WHO: dict[str, tuple[Portal, tuple[str, str]]] = {
    "firm": ("contractor", FIRM_ADMIN),
    **{task: ("operator", account) for task, account in STAFF.items()},
}
AUDIENCES: dict[Portal, tuple[str, ...]] = {
    "contractor": ("public", "signed_in", "contractor"),
    "operator": ("signed_in", "operator"),
}


def described_for(portal: Portal, document: dict[str, Any]) -> dict[str, Any]:
    """Return the portal's operations, except those that end the session or disable the firm.

    Security requirements are removed, or generated credentials would accompany the real ones.
    """
    last = {
        door.route for rule in rules() for door in rule.endpoints if door.last in ("self", "firm")
    }
    paths = {
        path: {
            method: {name: output for name, output in operation.items() if name != "security"}
            for method, operation in methods.items()
            if operation["x-audience"] in AUDIENCES[portal]
            and (route := f"{method.upper()} {path}") not in last
            and not route.startswith(ENDS_SESSIONS)
        }
        for path, methods in document["paths"].items()
    }
    return {**document, "paths": {path: methods for path, methods in paths.items() if methods}}


def send(testbed: Description, who: str) -> bool:
    """Fuzz the API as one role; return whether every response matched the document."""
    portal, account = WHO[who]
    url = testbed.base_url if portal == "contractor" else testbed.operator_url
    with Visitor(testbed, portal, compares=False) as visitor, TemporaryDirectory() as folder:
        document = described_for(portal, visitor.get("/openapi.json"))
        file = Path(folder) / "openapi.json"
        file.write_text(json.dumps(document))
        visitor.log_in_anew(*account)
        signed = visitor.headers()
        headers = {name: signed[name] for name in ("Cookie", "X-CSRF-Token")}
        command = [
            str(program("schemathesis")),
            f"--config-file={OPTIONS}",
            "run",
            str(file),
            f"--url=http://127.0.0.1:{testbed.port}",
            f"--header=Host: {urlsplit(url).netloc}",
            *(f"--header={name}: {value}" for name, value in headers.items()),
            f"--max-examples={os.environ.get('EXAMPLES', '5')}",
            f"--seed={os.environ.get('SEED', '20261218')}",
        ]
        sys.stdout.write(f"\n== {who}: {len(document['paths'])} addresses\n")
        sys.stdout.flush()
        held = subprocess.run(command, cwd=folder, check=False).returncode == 0
        stayed = visitor.request("GET", "/me").is_success
        if not stayed:
            sys.stdout.write("The session ended on the way; the rest was asked by a stranger.\n")
        return held and stayed


def main() -> int:
    """Fuzz as each selected role; return 1 if any response did not match the document."""
    wanted = [name for name in os.environ.get("ROLES", "").split(",") if name] or list(WHO)
    testbed = Description.read()
    failed = [who for who in wanted if not send(testbed, who)]
    sys.stdout.write(f"\nnot as described for: {', '.join(failed)}\n" if failed else "\nall held\n")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
