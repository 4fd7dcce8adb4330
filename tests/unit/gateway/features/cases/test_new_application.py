"""A case closed for want of an answer offers a new application based on it."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.features.cases.contractor.status_box import StatusBox
from gateway.platform.manifests import permissions_of
from gateway.platform.texts import texts
from gateway.ui.rendering import environment
from services.chassis.i18n import LANGUAGES, Language
from services.chassis.messages import Actor
from tests.unit.gateway.people import KARI

TURN = environment("nb", has_sms=True).from_string(
    '{% import "shared/macros/parts.html" as parts with context %}'
    '{% import "shared/macros/form.html" as form with context %}'
    '{% include "contractor/parts/turn.html" %}'
)
AGAIN = {
    "nb": "Ny søknad basert på denne",
    "nn": "Ny søknad basert på denne",
    "en": "New application based on this one",
}


def _shown(status: str, language: Language = "nb", actor: Actor = KARI) -> str:
    case: dict[str, Any] = {
        "case_id": "case-1",
        "type": "RORM",
        "status": status,
        "case_class": "application",
        "waiting_on": "nobody",
        "question": False,
        "noted": False,
        "completed": False,
        "repair_notice": None,
        "orders": [],
        "due_kind": None,
    }
    return TURN.render(
        language=language,
        t=texts().bound(language),
        has_text=texts().has,
        csrf="",
        new_key=lambda: "",
        case={
            **case,
            "decision": None,
            "appeal": None,
            "approval": None,
            "meaning": None,
            "stage": None,
            "effect": None,
            "effects": [],
            "drawings": [],
            "earlier_decisions": [],
            "order_kinds": [],
            "orders_first": [],
            "checklist": {"items": []},
            "water_off": False,
            "turn_on_missing": False,
        },
        actions={},
        portal="contractor",
        is_handled=False,
        is_set_aside=False,
        closed_unapproved=False,
        letters=[],
        closed_because="",
        asked_by="",
        may=permissions_of(actor.roles),
        status_box=StatusBox(
            "neutral", "waiting_on.nobody", f"next.contractor.{status}", False, False
        ),
        problem=None,
        typed=None,
    )


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("status", ["closed_unanswered", "lapsed"])
def test_button_copies_the_case_into_a_draft(status: str, language: Language) -> None:
    page = _shown(status, language)
    assert AGAIN[language] in page
    assert 'action="/saker/ny"' in page
    assert 'name="copy_of" value="case-1"' in page
    assert 'name="type" value="RORM"' in page


def test_reader_is_not_offered_a_new_application() -> None:
    reader = KARI.model_copy(update={"roles": frozenset({"reader"})})
    assert "<form" not in _shown("closed_unanswered", actor=reader)


def test_normally_closed_case_offers_no_new_application() -> None:
    assert "copy_of" not in _shown("closed")
