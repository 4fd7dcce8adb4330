"""Started as root, the servers work even if their system users cannot enter the data folder."""

import os
import subprocess
import tempfile
from pathlib import Path

import pytest

from deploy.local.server_folders import fallback
from deploy.local.testbed import Testbed


def test_the_database_is_inside_the_data_folder(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    if os.geteuid() != 0 or subprocess.run(["unshare", "--mount", "true"], check=False).returncode:
        pytest.skip("needs root with the right to mount")
    tmp_path.chmod(0o700)
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))

    with Testbed(only=("postgres",)) as testbed:
        assert (testbed.data.root / "postgres/cluster/PG_VERSION").exists()
        assert not fallback(testbed.data, "postgres").exists()
