"""`make audit`: check the locked packages for published security advisories.

The command fails if the advisory database is unreachable.
"""

import subprocess

from deploy.local.isolated_tools import program
from deploy.local.output import echo
from deploy.local.paths import ROOT

LOCKS = sorted(ROOT.glob("requirements*.lock"))


def audit() -> int:
    """Audit the Python and npm packages. Return 1 on any finding or failed lookup."""
    auditor = [str(program("pip-audit")), "--strict", "--disable-pip", "--no-deps"]
    audits = [
        *([*auditor, "--requirement", str(lock)] for lock in LOCKS),
        ["npm", "audit", "--package-lock-only"],
    ]
    failed = [
        command for command in audits if subprocess.run(command, cwd=ROOT, check=False).returncode
    ]
    for command in failed:
        echo(f"advisories found, or the lookup failed: {' '.join(command[-2:])}")
    return 1 if failed else 0
