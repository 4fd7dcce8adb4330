"""Declared dependencies match imports, and each container image has the packages it needs."""

from __future__ import annotations

import ast
import subprocess
import sys
import tomllib
from functools import cache
from importlib.metadata import files, packages_distributions
from pathlib import Path

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from deploy.images.prune import members, with_requirements
from deploy.local.paths import ROOT

PYPROJECT = ROOT / "pyproject.toml"
PROJECT = tomllib.loads(PYPROJECT.read_text())["project"]
LOADED_BY_OTHERS = {"httptools", "python-multipart", "tzdata"}
"""Dependencies that only uvicorn, Starlette and zoneinfo import."""
DISTRIBUTIONS = {
    module: {canonicalize_name(name) for name in names}
    for module, names in packages_distributions().items()
}
IMAGES = {
    "identity": [
        "services/identity",
        "services.chassis.relay.__main__",
        "services.chassis.db.migrate",
    ],
    "cases": ["services/cases", "services.chassis.relay.__main__", "services.chassis.db.migrate"],
    "documents": ["services/documents", "services.chassis.relay.__main__"],
    "notify": ["services/notify", "services.chassis.relay.__main__"],
    "gateway": ["gateway"],
    "tools": ["deploy/backup", "deploy/follow"],
}
"""Folders and modules that run in each image."""
IMPORT_WITHOUT = """
import importlib, sys
sys.modules.update(dict.fromkeys(sys.argv[1].split()))  # None makes an import fail
for module in sys.argv[2:]:
    importlib.import_module(module)
"""


def declared(requirements: list[str]) -> set[str]:
    return {canonicalize_name(Requirement(each).name) for each in requirements}


def imported(*folders: str) -> set[str]:
    """The distributions that the code in those folders imports."""
    modules: set[str] = set()
    for file in (file for folder in folders for file in (ROOT / folder).rglob("*.py")):
        nodes = [] if file.name == "build_hook.py" else ast.walk(ast.parse(file.read_text()))
        for node in nodes:
            if isinstance(node, ast.Import):
                modules |= {alias.name for alias in node.names}
            elif isinstance(node, ast.ImportFrom) and not node.level:
                modules |= {f"{node.module}.{alias.name}" for alias in node.names}
    return {name for module in modules for name in providers(module)}


def providers(module: str) -> set[str]:
    """The distributions of a dotted name. Several share a namespace such as `opentelemetry`."""
    names: set[str] = set(DISTRIBUTIONS.get(module.split(".", maxsplit=1)[0], ()))
    while len(names) > 1 and "." in module:
        paths = {module.replace(".", "/") + end for end in (".py", "/__init__.py")}
        if owners := {name for name in names if paths & files_of(name)}:
            return owners
        module = module.rpartition(".")[0]
    return names


@cache
def files_of(distribution: str) -> set[str]:
    return set(map(str, files(distribution) or ()))


def modules_of(place: str) -> list[str]:
    files = [Path(place)] if "." in place else (ROOT / place).rglob("*.py")
    return [
        place if "." in place else ".".join(file.relative_to(ROOT).with_suffix("").parts)
        for file in files
    ]


def test_the_dependencies_are_exactly_what_the_product_imports() -> None:
    used = imported("services", "gateway", "deploy") - {
        "packaging"
    }  # imported only in an image build
    assert declared(PROJECT["dependencies"]) == used | LOADED_BY_OTHERS


def test_dependencies_are_declared() -> None:
    known = declared(PROJECT["dependencies"] + PROJECT["optional-dependencies"]["dev"])
    assert imported("tests") - known == set()


@pytest.mark.parametrize("image", IMAGES)
def test_an_image_loads_with_only_its_own_packages(image: str) -> None:
    kept = with_requirements(members(PYPROJECT, image))
    absent = [module for module, names in DISTRIBUTIONS.items() if not names & kept]
    modules = [module for place in IMAGES[image] for module in modules_of(place)]

    loading = subprocess.run(
        [sys.executable, "-c", IMPORT_WITHOUT, " ".join(absent), *modules],
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=False,
    )

    assert loading.returncode == 0, loading.stderr[-1000:]
    assert ("typst" in kept, "fastapi" in kept) == (image == "documents", image == "gateway")
