"""The manual's list of exported files, and an export of the tests' databases."""

import json
import re
from contextlib import ExitStack, closing
from pathlib import Path

from deploy.backup.snapshot import open_snapshot
from deploy.export.__main__ import export
from deploy.export.folder import Folder
from deploy.postgres.roles import DATABASES
from deploy.postgres.server import Server
from services.documents.store.files import objects

MANUAL = Path(__file__).parents[2] / "docs" / "export-files.md"


def documented_fields():
    """Return the fields that the manual gives for each file."""
    listed = re.findall(r"^\| `(\w+)\.jsonl` \|.*\| (.+) \|$", MANUAL.read_text(), re.MULTILINE)
    return {name: set(re.findall(r"\w+", fields)) for name, fields in listed}


def read_folder(folder):
    """Return the lines of each file, after checking the files and fields against the manual."""
    tables, documented = {}, documented_fields()
    for file in folder.glob("*.jsonl"):
        with file.open() as lines:
            tables[file.stem] = [json.loads(line) for line in lines]
    assert tables.keys() == documented.keys()
    for name, lines in tables.items():
        assert all(line.keys() == documented[name] for line in lines), name
    return tables


def located(databases, service):
    """Return the server and the name of a service's database."""
    url = databases.url(service)
    return Server.at(url), url.rpartition("/")[2]


def run_export(databases, folder, utility):
    """Export to the folder, and return what the command reports as missing."""
    with ExitStack() as stack:
        seen = {}
        for service in DATABASES:
            server, name = located(databases, service)
            seen[service] = open_snapshot(server, stack, name)
        out = stack.enter_context(closing(Folder(folder, objects())))
        return export(out, server, seen, utility)
