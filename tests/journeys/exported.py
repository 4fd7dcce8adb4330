"""Run the two steps of `site export`, and read the result by docs/leaving.md alone."""

import hashlib
import json
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[2]


def run_and_read(system, folder):
    """Return the rows of each table, after checking the checksums and the documented fields."""
    settings = json.loads(Path(system.environment_file).read_text())
    steps = {
        "documents": ("services.documents.export_archive", folder / "archive"),
        "backup": ("deploy.export", folder),
    }
    for process, step in steps.items():
        command = [sys.executable, "-m", *step, "--utility=fjordby"]
        subprocess.run(command, cwd=ROOT, env=settings[process], check=True)
    subprocess.run(["sha256sum", "--quiet", "-c", "SHA256SUMS"], cwd=folder, check=True)
    listed, tables = (folder / "SHA256SUMS").read_text(), {}
    manual = (ROOT / "docs" / "leaving.md").read_text()
    for name, fields in re.findall(r"^\| `(\w+)\.jsonl` \|.*\| (.+) \|$", manual, re.M):
        with (folder / f"{name}.jsonl").open() as lines:
            tables[name] = [json.loads(line) for line in lines]
        assert {tuple(row) for row in tables[name]} <= {tuple(re.findall(r"\w+", fields))}, name
    assert {each.stem for each in folder.glob("*.jsonl")} == tables.keys()
    for document in tables["documents"]:
        content = (folder / document["path"]).read_bytes()
        assert hashlib.sha256(content).hexdigest() == document["sha256"]
        assert f"{document['sha256']}  {document['path']}\n" in listed
    assert all(tables[name] for name in ("firms", "users", "fees", "audit", "history", "orders"))
    assert tables["checklist"]
    return tables
