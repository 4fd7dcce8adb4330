"""CycloneDX bills of materials, from an image's file system or from the lock files.

`python3 -m deploy.images.contents` updates the release's `sbom.cdx.json`.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from email.parser import HeaderParser
from pathlib import Path
from typing import Any
from urllib.parse import quote

from deploy.local.paths import ROOT

SBOM = ROOT / "sbom.cdx.json"
DEBIAN = "var/lib/dpkg/status"
PYTHON = "opt/portal/.venv/lib/python3.*/site-packages/*.dist-info/METADATA"
FRONTEND = "opt/portal/node_modules/.package-lock.json"
LISTINGS = DEBIAN, PYTHON, FRONTEND
"""The files of an image that list its packages."""


def bill_of_materials(root: Path, name: str) -> dict[str, Any]:
    """Return a bill of the Debian, Python and npm packages under an image's root folder."""
    found = {*_debian(root), *_python(root), *_npm(root / FRONTEND)}
    return _bill("container", f"entreprenorportalen/{name}", found)


def locked_bill() -> str:
    """Return a bill of the locked Python and npm packages, as JSON with one package per line."""
    pinned = re.findall(r"^([\w.-]+)==(\S+)", (ROOT / "requirements.lock").read_text(), re.M)
    found = {
        *(("pypi", name, version) for name, version in pinned),
        *_npm(ROOT / "package-lock.json"),
    }
    text = json.dumps(_bill("application", "entreprenorportalen", found), separators=(",", ":"))
    return text.replace('{"type":"library"', '\n{"type":"library"') + "\n"


def _bill(subject: str, name: str, found: set[tuple[str, str, str]]) -> dict[str, Any]:
    return {
        "bomFormat": "CycloneDX",
        "specVersion": "1.5",
        "version": 1,
        "metadata": {"component": {"type": subject, "name": name}},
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
    for paragraph in (root / DEBIAN).read_text().split("\n\n"):
        facts = HeaderParser().parsestr(paragraph)
        if "installed" in str(facts["Status"]).split():
            yield "deb/debian", str(facts["Package"]), str(facts["Version"])


def _python(root: Path) -> Found:
    for file in root.glob(PYTHON):
        facts = HeaderParser().parsestr(file.read_text())
        yield "pypi", str(facts["Name"]), str(facts["Version"])


def _npm(lock: Path) -> Found:
    packages = json.loads(lock.read_text())["packages"] if lock.exists() else {}
    for place, facts in packages.items():
        if place:
            yield "npm", place.rpartition("node_modules/")[2], facts["version"]


if __name__ == "__main__":
    SBOM.write_text(locked_bill())
