"""`make fuzz`: requests made from the API's own description, sent as people of each role.

Schemathesis sends what the description allows and what it does not, and holds every answer against
it: no fault of ours, and no status, type or body that is not described. `ROLES=editor,duty` runs a
part, `EXAMPLES` sets how many requests an operation gets beside those for each of its fields, and
`SEED` which they are.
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
from tests.proofs.borders.rules import rules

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
    """What people of the portal may ask, less what ends their own session or stops their firm.

    Ways to say who one is are left out: made-up ones would be sent beside the right one.
    """
    last = {door.route for rule in rules() for door in rule.doors if door.last in ("self", "firm")}
    paths = {
        path: {
            method: {name: said for name, said in operation.items() if name != "security"}
            for method, operation in methods.items()
            if operation["x-audience"] in AUDIENCES[portal]
            and (route := f"{method.upper()} {path}") not in last
            and not route.startswith(ENDS_SESSIONS)
        }
        for path, methods in document["paths"].items()
    }
    return {**document, "paths": {path: methods for path, methods in paths.items() if methods}}


def send(bed: Description, who: str) -> bool:
    """Everything that role may ask; true when each answer was as described."""
    portal, account = WHO[who]
    url = bed.base_url if portal == "contractor" else bed.operator_url
    with Visitor(bed, portal, compares=False) as visitor, TemporaryDirectory() as folder:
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
            f"--url=http://127.0.0.1:{bed.port}",
            f"--header=Host: {urlsplit(url).netloc}",
            *(f"--header={name}: {value}" for name, value in headers.items()),
            f"--max-examples={os.environ.get('EXAMPLES', '5')}",
            f"--seed={os.environ.get('SEED', '20261218')}",
        ]
        sys.stdout.write(f"\n== {who}: {len(document['paths'])} addresses\n")
        sys.stdout.flush()
        held = subprocess.run(command, cwd=folder, check=False).returncode == 0
        stayed = visitor.ask("GET", "/me").is_success
        if not stayed:
            sys.stdout.write("The session ended on the way; the rest was asked by a stranger.\n")
        return held and stayed


def main() -> int:
    """Every role asked for; 1 when an answer was not as described."""
    wanted = [name for name in os.environ.get("ROLES", "").split(",") if name] or list(WHO)
    bed = Description.read()
    failed = [who for who in wanted if not send(bed, who)]
    sys.stdout.write(f"\nnot as described for: {', '.join(failed)}\n" if failed else "\nall held\n")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
