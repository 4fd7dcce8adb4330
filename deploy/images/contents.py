"""CycloneDX bills of materials, generated from an image's file system."""

from __future__ import annotations

import json
from collections.abc import Iterator
from email.parser import HeaderParser
from pathlib import Path
from typing import Any
from urllib.parse import quote

SITE_PACKAGES = "opt/portal/.venv/lib/python3.11/site-packages"
FRONTEND = "opt/portal/node_modules/.package-lock.json"


def bill_of_materials(root: Path, name: str) -> dict[str, Any]:
    """Return a bill of the Debian, Python and npm packages under an image's root folder."""
    found = {*_debian(root), *_python(root), *_frontend(root)}
    return {
        "bomFormat": "CycloneDX",
        "specVersion": "1.5",
        "version": 1,
        "metadata": {"component": {"type": "container", "name": f"entreprenorportalen/{name}"}},
        "components": [
            {
                "type": "library",
                "name": package,
                "version": version,
                "purl": f"pkg:{kind}/{quote(package)}@{quote(version)}",
            }
            for kind, package, version in sorted(found)
        ],
    }


Found = Iterator[tuple[str, str, str]]
"""Kind, name and version of each package."""


def _debian(root: Path) -> Found:
    for paragraph in (root / "var/lib/dpkg/status").read_text().split("\n\n"):
        facts = HeaderParser().parsestr(paragraph)
        if "installed" in str(facts["Status"]).split():
            yield "deb/debian", str(facts["Package"]), str(facts["Version"])


def _python(root: Path) -> Found:
    for file in (root / SITE_PACKAGES).glob("*.dist-info/METADATA"):
        facts = HeaderParser().parsestr(file.read_text())
        yield "pypi", str(facts["Name"]), str(facts["Version"])


def _frontend(root: Path) -> Found:
    if (root / FRONTEND).exists():
        packages = json.loads((root / FRONTEND).read_text())["packages"]
        for place, facts in packages.items():
            yield "npm", place.removeprefix("node_modules/"), facts["version"]
