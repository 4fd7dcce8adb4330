"""Run `make export`, and read the result by the manual alone."""

import hashlib
import subprocess
from pathlib import Path

from deploy.local.export import export
from deploy.local.paths import DataFolder
from tests.support.exports import read_folder


def run_and_read(system, folder):
    """Return the rows of each table, after checking the checksums and the documented fields."""
    assert export(DataFolder(Path(system.environment_file).parent), folder, None) == 0
    subprocess.run(["sha256sum", "--quiet", "-c", "SHA256SUMS"], cwd=folder, check=True)
    listed, tables = (folder / "SHA256SUMS").read_text(), read_folder(folder)
    for document in tables["documents"]:
        content = (folder / document["path"]).read_bytes()
        assert hashlib.sha256(content).hexdigest() == document["sha256"]
        assert f"{document['sha256']}  {document['path']}\n" in listed
    assert all(tables[name] for name in ("firms", "users", "fees", "audit", "history", "orders"))
    assert all(tables[name] for name in ("checklist", "open_cases", "incidents", "public_notices"))
    return tables
