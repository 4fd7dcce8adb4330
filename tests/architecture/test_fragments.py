"""A fragment is rendered without the layout, so it must import the layout's macros itself."""

import re

from deploy.local.paths import ROOT

GATEWAY = ROOT / "gateway"
TEMPLATES = {str(file).rpartition("/templates/")[2]: file for file in GATEWAY.rglob("*.html")}
RENDERED = re.compile(r'"((?:contractor|operator|shared)/[\w/]+\.html)"')


def missing_imports(template: str) -> set[str]:
    """Return the macro modules that a template and its includes call without importing them."""
    source = TEMPLATES[template].read_text()
    used = set(re.findall(r"(?<![\w.])(parts|form)\.\w+\(", source))
    for included in re.findall(r'{%-? include "([^"]+\.html)"', source):
        used |= missing_imports(included)
    return used - set(re.findall(r'{%-? import "[^"]+" as (\w+)', source))


def test_every_fragment_imports_its_macros() -> None:
    names = {name for file in GATEWAY.rglob("*.py") for name in RENDERED.findall(file.read_text())}
    fragments = [name for name in names if "{% extends" not in TEMPLATES[name].read_text()]
    assert "contractor/parts/start.html" in fragments
    assert {name: missing for name in fragments if (missing := missing_imports(name))} == {}
