"""Audit log facts are shown in words."""

from __future__ import annotations

import pytest

from gateway.features.accounts.audit_facts import FactWriter
from services.chassis.i18n import LANGUAGES
from tests.architecture.services_map import every_event
from tests.architecture.vocabularies import literal_values

WRITER = FactWriter("nb", {"PERSONLIGE_FORHOLD": "offl. § 13, jf. fvl. § 13"})
ID = "01a2" * 8
TECHNICAL = {
    *("administrators", "answers", "away", "batch", "manual", "matter", "path", "replaced"),
    *("revision", "sha256", "shapes", "shown_on", "source", "staff_of", "staff_roles", "type"),
}
"""Fields that hold ids or hashes, or repeat another field."""
AUDITED = sorted(
    {
        (name, word)
        for event in every_event()
        if event.audited
        for name, field in event.model_fields.items()
        if name not in event.unaudited | TECHNICAL and not name.endswith(("_id", "_ids"))
        for word in ("", *map(str, literal_values(field.annotation)))
    }
)


def test_codes_times_and_references_become_words() -> None:
    facts = {
        "case_id": ID,
        "basis": "PERSONLIGE_FORHOLD",
        "due_at": "2026-05-04T10:00:00Z",
        "status": "in_progress",
        "caseworker": {"person_id": ID, "name": "Sara Sak"},
        "type_title": {"nb": "Vannmåler", "en": "Water meter"},
        "roles": ["caseworker", "auditor"],
        "late": False,
        "reason": "",
    }
    assert dict(WRITER.pairs(facts)) == {
        "Hjemmel": "offl. § 13, jf. fvl. § 13",
        "Frist": "04.05.2026 kl. 12:00",
        "Status": "Under behandling",
        "Saksbehandler": "Sara Sak",
        "Sakstype": "Vannmåler",
        "Roller": "Saksbehandler, Revisor",
        "Etter fristen": "Nei",
    }


@pytest.mark.parametrize("text", ["2026-13-45", "9999-12-31T23:59:59Z", "{name}", "=1+1"])
def test_free_text_is_unchanged(text: str) -> None:
    assert WRITER.pairs({"reason": text}) == [("Grunn", text)]


def test_every_audited_event_field_has_a_label() -> None:
    assert sorted({name for name, _ in AUDITED if not WRITER.pairs({name: "x"})}) == []


def test_every_coded_value_has_a_translation() -> None:
    coded = [(name, word) for name, word in AUDITED if word not in ("", *LANGUAGES)]
    raw = [(n, word) for n, word in coded if [t for _, t in WRITER.pairs({n: word})] == [word]]
    assert raw == []


def test_a_single_nested_fact_is_shown_with_its_label():
    assert WRITER.sentence({"late": True}) in WRITER.sentence({"caseworker": {"late": True}})
