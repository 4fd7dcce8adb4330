"""The documentation of the source layout matches the folders."""

from __future__ import annotations

import ast
import re

from tests.architecture.checks.sources import ROOT, SERVICES, python


def packages(folder):
    return {init.parent for init in folder.glob("*/__init__.py")}


def test_every_feature_folder_has_a_docstring():
    homes = [ROOT / "gateway" / "features", *(ROOT / "services" / name for name in SERVICES)]
    inits = [package / "__init__.py" for home in homes for package in packages(home)]
    assert len(inits) > len(homes)
    assert [init for init in inits if not ast.get_docstring(ast.parse(init.read_text()))] == []


def test_the_paths_in_the_contributing_guide_exist():
    guide = (ROOT / "CONTRIBUTING.md").read_text()
    paths = re.findall(r"`((?:services|gateway|tests)/[\w./]+)`", guide)
    assert paths
    assert [path for path in paths if not (ROOT / path).exists()] == []


def test_the_core_of_a_case_names_no_plugin():
    pages = ROOT / "gateway/features/cases/templates"
    core = [
        *(ROOT / "services/cases/case").glob("*.py"),
        *(x for part in ("case.html", "parts/*", "macros/*") for x in pages.glob(f"*/{part}")),
    ]
    # `has_as_built` is a field of the change feed.
    named = re.compile(r"(?<![a-z])(?<!has_)(owner|repair|meter|fee|as_built)s?(?![a-z])", re.I)

    assert len(core) > 50
    assert [(x.name, *found) for x in core if (found := named.findall(x.read_text()))] == []


def test_nothing_else_in_deploy_imports_the_site_command():
    importers = [
        source.path
        for source in python("deploy")
        if re.search(r"(?:from|import) deploy\.site\b|from deploy import site", source.text)
    ]
    assert importers
    assert [path for path in importers if not path.startswith("deploy/site/")] == []
