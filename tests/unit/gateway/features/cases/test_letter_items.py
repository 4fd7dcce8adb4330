"""The firm's view of the items in a deficiency letter."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.platform.texts import texts
from gateway.ui.rendering import environment
from services.chassis import clock

ITEMS = environment("nb", has_sms=True).from_string(
    '{% import "shared/macros/parts.html" as parts with context %}'
    '{% import "shared/macros/form.html" as form with context %}'
    '{% include "contractor/parts/items.html" %}'
)


FILES = {
    name: {"filename": "image.jpg", "journal_number": number}
    for name, number in (("first", 3), ("second", 4))
}


def _shown(status: str, state: str, *, may_answer: bool = False, target: Any = None) -> str:
    item: dict[str, Any] = {"item_id": "i", "number": 1, "code": "clarify", "state": state,
                            "text": "Hvilken dybde?", "target": target, "mark": None, "answer": "",
                            "document_ids": [], "answered_at": None}  # fmt: skip
    letter = {"number": 1, "sent_at": clock.now(), "due_at": clock.now(), "items": [item],
              "document_ids": [], "closed_at": None if may_answer else clock.now()}  # fmt: skip
    return ITEMS.render(
        language="nb",
        t=texts().bound("nb"),
        has_text=texts().has,
        csrf="",
        new_key=lambda: "",
        case={
            "case_id": "c",
            "status": status,
            "standing": "applicant",
            "values": {},
            "deficiencies": [letter],
        },
        actions={"supplement": {"enabled": may_answer, "reason": ""}},
        fields={},
        corrections={},
        other_fields=[],
        by_id=FILES,
        documents=[],
        unsent={},
        problem=None,
        typed=None,
    )


def test_case_closed_unanswered_still_shows_the_items() -> None:
    page = _shown("closed_unanswered", "cancelled")
    assert "Hvilken dybde?" in page
    assert "Ikke besvart" in page


def test_files_with_the_same_name_are_distinguished_by_number() -> None:
    page = " ".join(_shown("information_requested", "open", target="second").split())
    assert "Gjelder: image.jpg · Dok. 4" in page


def test_waived_item_is_labelled() -> None:
    page = _shown("in_progress", "cancelled")
    assert "Hvilken dybde?" in page
    assert "Frafalt" in page


@pytest.mark.parametrize(
    ("status", "state", "offered"),
    [("information_requested", "open", True), ("supplemented", "answered", False)],
)
def test_answer_form_is_shown_only_while_an_answer_is_requested(
    status: str, state: str, offered: bool
) -> None:
    assert ("Send svar" in _shown(status, state, may_answer=True)) is offered
