"""One setting moves every text to the new forvaltningslov (LOV-2025-06-20-81)."""

from __future__ import annotations

import re
from datetime import timedelta
from pathlib import Path

import pytest

from services.chassis import clock
from services.chassis.i18n.citations import SECTIONS
from services.chassis.settings import settings
from services.chassis.wording import usable
from services.documents.catalogue import legal_bases
from services.documents.letters.letter import catalogue
from services.documents.letters.wording import editable_texts

ROOT = Path(__file__).parents[3]
OWN = {"decision.appeal_limit": "Klag innen {weeks} uker, se forvaltningsloven § 29."}


@pytest.mark.parametrize(
    ("days_ahead", "section", "confidentiality"),
    [(None, "29", "13 første ledd nr. 1"), (1, "29", "13 første ledd nr. 1"), (0, "63", "31")],
)
def test_texts_cite_the_act_in_force(monkeypatch, request, days_ahead, section, confidentiality):
    start = "" if days_ahead is None else str(clock.today() + timedelta(days=days_ahead))
    monkeypatch.setenv("NEW_FORVALTNINGSLOV_FROM", start)
    settings.cache_clear()
    request.addfinalizer(settings.cache_clear)
    assert f"§ {section})" in catalogue().text("decision.appeal_limit", "nb", weeks=3)
    assert f"section {section})" in catalogue().text("decision.appeal_limit", "en", weeks=3)
    assert legal_bases.reference("PERSONLIGE_FORHOLD").endswith(f"fvl. § {confidentiality}")
    own = usable(editable_texts("decision", "nb"), OWN)
    assert own == {name: text.replace("29", section) for name, text in OWN.items()}


def test_every_citation_comes_from_the_table():
    files = [*ROOT.glob("services/**/*.yaml"), *ROOT.glob("gateway/*/*/locales/*/*.yaml")]
    lines = [x for file in files for x in file.read_text().splitlines() if "#" not in x]
    literal = r"(orvaltningslov\w*|fvl\.\)?|Administration Act,?) (§|section)\S* \d"
    assert [line for line in lines if re.search(literal, line)] == []
    assert set(re.findall(r"§\[(\w+)\]", "".join(lines))) == SECTIONS.keys()
