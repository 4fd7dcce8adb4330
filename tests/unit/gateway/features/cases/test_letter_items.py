"""What a firm sees of the items of a deficiency letter."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.platform.texts import texts
from gateway.ui.rendering import environment
from services.chassis import clock

ITEMS = environment().from_string(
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
              "closed_at": None if may_answer else clock.now()}  # fmt: skip
    return ITEMS.render(
        language="nb",
        t=texts().bound("nb"),
        has_text=texts().has,
        csrf="",
        new_key=lambda: "",
        case={"case_id": "c", "status": status, "values": {}, "deficiencies": [letter]},
        actions={"supplement": {"enabled": may_answer, "reason": ""}},
        fields={},
        corrections={},
        by_id=FILES,
        documents=[],
        unsent={},
        problem=None,
        typed=None,
    )


def test_a_case_closed_for_want_of_an_answer_still_says_what_was_asked() -> None:
    page = _shown("closed_unanswered", "cancelled")
    assert "Hvilken dybde?" in page
    assert "Ikke besvart" in page


def test_two_files_of_one_name_are_told_apart_by_their_numbers() -> None:
    page = " ".join(_shown("information_requested", "open", target="second").split())
    assert "Gjelder: image.jpg · Dok. 4" in page


def test_what_the_utility_does_without_is_said_so() -> None:
    page = _shown("in_progress", "cancelled")
    assert "Hvilken dybde?" in page
    assert "Frafalt" in page


@pytest.mark.parametrize(
    ("status", "state", "offered"),
    [("information_requested", "open", True), ("supplemented", "answered", False)],
)
def test_an_answer_is_sent_only_while_one_is_asked_for(
    status: str, state: str, offered: bool
) -> None:
    assert ("Send svar" in _shown(status, state, may_answer=True)) is offered
