"""Templates have short lines, and leave roles to the features' manifests."""

import re

from gateway.platform.manifests import manifests
from tests.architecture.checks.sources import ROOT

TEMPLATES = {
    path.relative_to(ROOT): path.read_text() for path in ROOT.glob("gateway/**/templates/**/*.html")
}


def test_no_line_exceeds_160_characters():
    long = [name for name, text in TEMPLATES.items() if max(map(len, text.splitlines())) > 160]

    assert not long


def test_no_template_asks_for_a_role():
    assert not [name for name, text in TEMPLATES.items() if re.search(r"actor\.(has|roles)", text)]


def test_each_permission_is_declared_once_and_used():
    declared = [name for each in manifests() for name in each.permissions]
    used = {name for text in TEMPLATES.values() for name in re.findall(r"\bmay\.(\w+)", text)}

    assert sorted(declared) == sorted(used)
