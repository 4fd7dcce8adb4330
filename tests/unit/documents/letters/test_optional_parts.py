"""Parts of a letter that depend on its recipient and on what is known."""

from __future__ import annotations

import base64
import io
from datetime import UTC, datetime

import pytest
from PIL import Image

from services.chassis.wording import find_error
from services.documents.letters.brand import brand
from services.documents.letters.wording import editable_texts
from tests.unit.documents.letter_facts import LETTERS, SENDER
from tests.unit.documents.letters.test_letters import write, written

EARLIER = datetime(2023, 2, 13, 9, 30, tzinfo=UTC)
LATER = datetime(2023, 4, 3, 22, 0, tzinfo=UTC)
OWNER = {"kind": "person", "name": "Turid Fjellvang", "address": "Kranveien 12, 5003 Bergen"}
BY_POST = {"addressee": OWNER}
SURVEY = {"nb": "Innmåling", "nn": "Innmåling", "en": "Survey"}
PERMIT = {"answers": [], "documentation": [SURVEY], "start_by": LATER}


@pytest.mark.parametrize(
    ("kind", "part", "shown", "hidden"),
    [
        ("receipt", "Vi regner med å svare", {}, {"expected_by": EARLIER}),
        (
            "receipt",
            "Spørsmål om saken",
            {},
            {"contact": {"code": "SØR", "name": "Sone sør", "email": "", "phone": ""}},
        ),
        (
            "decision",
            "erstatter vedtaksbrevet",
            {"corrected": "Dato", "decided_at": EARLIER},
            {"decided_at": None},
        ),
        ("decision", "følger opp saken", {"client": OWNER}, BY_POST),
        ("decision", "regnet fra datoen på brevet", {}, BY_POST),
        ("decision", "et tidligere brev", {**BY_POST, "appeal_anew": False}, {"appeal_anew": True}),
        (
            "decision",
            "må starte senest",
            {"permit": PERMIT},
            {"permit": PERMIT | {"start_by": None}},
        ),
        (
            "decision",
            "skal dere levere",
            {"permit": PERMIT},
            {"permit": PERMIT | {"documentation": []}},
        ),
    ],
)
def test_a_part_is_printed_only_where_it_applies(kind, part, shown, hidden):
    assert part in str(written(kind, **shown).sheet)
    assert part not in str(written(kind, **shown | hidden).sheet)


def test_the_letter_to_the_appeal_body_is_not_posted_to_the_person() -> None:
    assert written("decision", addressee=OWNER).sheet["by_post"]
    assert not written("appeal", addressee=OWNER).sheet["by_post"]


def test_a_damaged_logo_is_left_out() -> None:
    Image.new("RGB", (40, 20)).save(logo := io.BytesIO(), "PNG")

    assert "logo" in brand("fjord", base64.b64encode(logo.getvalue()).decode())
    assert "logo" not in brand("fjord", base64.b64encode(logo.getvalue()[:20]).decode())


@pytest.mark.parametrize(
    ("parties", "recipient"),
    [
        ({}, "Fjell & Fjord Rør AS"),
        ({"client": OWNER}, "Turid Fjellvang"),
        ({"client": OWNER, "addressee": OWNER | {"name": "Ola Li"}}, "Ola Li"),
    ],
)
def test_the_completion_letter_is_for_the_client_unless_a_person_applied(parties, recipient):
    closing = {"completed_on": EARLIER.date(), "closed_at": EARLIER, "closed_by": "Siri"}
    summary = {**closing, "items": [], "inspection_failed": False, "duties": []}
    letter = write(
        "completion", "nb", {**LETTERS["interim"], "summary": summary, **parties}, SENDER
    )
    assert letter.sheet["recipient"][0] == recipient


def test_a_utility_may_shorten_the_appeal_heading_but_not_edit_the_file_name() -> None:
    texts = {each.name: each for each in editable_texts("decision", "nb")}

    assert find_error(texts["decision.appeal_heading"], "Klage") is None
    assert [name for name in texts if "filename" in name] == []
