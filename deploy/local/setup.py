"""Everything that must be installed before the portal can run. Standard library only."""

import os
import sys
from concurrent.futures import ThreadPoolExecutor
from typing import Literal

from deploy.local import conda, debian, frontend, venv
from deploy.local.paths import IN_CHECKOUT, PYTHON, ROOT, VENV

Needs = Literal["run", "development", "system tests", "proofs"]
"""A set of dependencies to install; each set includes the ones listed before it.

`development` adds only Python packages: the linters and the test runner.
"""


def prepare(needs: Needs) -> None:
    """Install what is missing. In a checkout, continue in `.venv`.

    An installed package already has its Python packages and its front end.
    """
    debian.install(debian.TO_RUN)
    conda.selected_rabbitmq()
    with ThreadPoolExecutor() as pool:  # pip takes as long as all the rest
        python_packages = (
            pool.submit(venv.ensure, for_tests=needs != "run") if IN_CHECKOUT else None
        )
        if needs in ("system tests", "proofs"):
            debian.ensure_for_system_tests()
        if needs == "proofs":
            debian.ensure_for_proofs()
        if python_packages is None:
            return
        frontend.ensure()
        python_packages.result()
    os.chdir(ROOT)
    reexec_in_venv("deploy.local")


def reexec_in_venv(module: str) -> None:
    """Re-execute the current command with the Python of `.venv`, unless already there."""
    if os.path.realpath(sys.prefix) != os.path.realpath(VENV):
        os.execv(PYTHON, [str(PYTHON), "-m", module, *sys.argv[1:]])  # noqa: S606 - no shell
