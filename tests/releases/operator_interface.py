"""Snapshot what operators depend on: commands, metrics, Compose names and migrations."""

from __future__ import annotations

import ast
import hashlib
import re
from collections.abc import Iterator
from pathlib import Path

import yaml

from tests.releases.snapshot import Members, Snapshot, named

PACKAGES = ("services", "gateway", "deploy")
METRIC_TYPES = ("Counter", "Gauge", "Histogram", "Summary")


def operator_interface(root: Path) -> Snapshot:
    """Read from the files of the source tree at `root`; nothing is imported."""
    targets = re.findall(r"^([a-z][\w-]*):", (root / "Makefile").read_text("utf-8"), re.MULTILINE)
    snapshot: Snapshot = {f"make {target}": {} for target in targets}
    example = (root / "deploy/images/site.example").read_text("utf-8")
    keys = re.findall(r"^(?:# )?([A-Z_]+)=", example, re.MULTILINE)
    snapshot["file site.env"] = named(keys)
    compose = yaml.safe_load((root / "deploy/compose.yaml").read_text("utf-8"))
    for section in ("services", "volumes"):
        snapshot[f"compose {section}"] = named(compose.get(section, ()))
    for file in (file for package in PACKAGES for file in (root / package).rglob("*.py")):
        code = file.read_text("utf-8")
        if file.parent.name == "migrations" and file.name != "__init__.py":
            digest = hashlib.sha256(file.read_bytes()).hexdigest()[:16]
            snapshot[f"migration {file.stem}"] = named([digest])
        if '__name__ == "__main__"' in code or file.name == "__main__.py":
            module = ".".join(file.relative_to(root).with_suffix("").parts)
            snapshot[f"command {module.removesuffix('.__main__')}"] = {}
        if "prometheus_client" in code:
            snapshot |= dict(_metrics(code))
    return snapshot


def _metrics(code: str) -> Iterator[tuple[str, Members]]:
    for node in ast.walk(ast.parse(code)):
        match node:
            case ast.Call(ast.Name(kind), [ast.Constant(str(name)), _, *rest]) if (
                kind in METRIC_TYPES
            ):
                labels = ast.literal_eval(rest[0]) if rest else ()
                yield f"metric {name}", named(labels)
