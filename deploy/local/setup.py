"""Everything that must be installed before the portal can run. Standard library only."""

import os
import sys
from typing import Literal

from deploy.local import conda, debian, frontend, venv
from deploy.local.paths import IN_CHECKOUT, PYTHON, ROOT, VENV

Needs = Literal["run", "tools", "tests", "system tests"]
"""A set of dependencies to install; each set includes the ones listed before it.

`tools` are the linters and other development packages.
"""


def prepare(needs: Needs) -> None:
    """Install what is missing. In a checkout, continue in `.venv`.

    An installed package already has its Python packages and its front end.
    """
    debian.install(debian.TO_RUN)
    conda.selected_rabbitmq()
    if needs in ("tests", "system tests"):
        debian.ensure_for_tests(system=needs == "system tests")
    if IN_CHECKOUT:
        venv.ensure(for_tests=needs != "run")
        frontend.ensure()
        os.chdir(ROOT)
        reexec_in_venv("deploy.local")


def reexec_in_venv(module: str) -> None:
    """Re-execute the current command with the Python of `.venv`, unless already there."""
    if os.path.realpath(sys.prefix) != os.path.realpath(VENV):
        os.execv(PYTHON, [str(PYTHON), "-m", module, *sys.argv[1:]])  # noqa: S606 - no shell
