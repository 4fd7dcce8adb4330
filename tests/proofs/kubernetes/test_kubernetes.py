"""Builds the images, and runs `scenario.py` in namespaces that end with it."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from deploy.images.build import build
from deploy.images.engine import running
from deploy.images.stand_ins import build_stand_ins, names
from deploy.local import conda, debian
from tests.proofs.kubernetes.cluster import PAUSE, search_path
from tests.proofs.kubernetes.installation import TRAEFIK

pytestmark = [
    pytest.mark.proof,
    pytest.mark.timeout(5400),
    pytest.mark.skipif("TRAEFIK_CHART" not in os.environ, reason="see docs/kubernetes.md"),
]
NAMESPACES = ("unshare", "--net", "--mount", "--pid", "--mount-proc", "--kill-child")


def prepare():
    """Download everything, which the namespaces cannot."""
    debian.install(debian.KUBERNETES)
    search_path()
    for package in ("etcd", "coredns", "cni-plugins"):
        conda.install(package)
    with running(isolated=False) as engine:
        build_stand_ins(engine, [*names(), PAUSE, TRAEFIK])
        build(engine)


def test_the_chart_runs_on_two_kubelets(capfd):
    prepare()
    with TemporaryDirectory() as folder, capfd.disabled():
        scenario = Path(__file__).with_name("scenario.py")
        command = [sys.executable, "-m", "pytest", "-q", f"--basetemp={folder}", scenario]
        # The shell is the first process, which must reap orphans.
        done = subprocess.run([*NAMESPACES, "sh", "-c", '"$@"; exit', "-", *command], check=False)
    assert done.returncode == 0
