"""Secret URLs for the duty centre's wall screens: limited to the board, valid until revoked."""

from __future__ import annotations

import json
from base64 import urlsafe_b64decode
from typing import Any

from services.identity.contract.errors import ScreenNotFound
from services.identity.contract.operations.screens import (
    CheckScreen,
    EndScreen,
    ListScreens,
    MakeScreen,
)
from services.identity.contract.operations.sessions import EndEverySession
from tests.storage.identity.accounts.test_staff import SIRI, VERA, entered, member
from tests.storage.identity.desk import TRAINING, Desk

WALL = MakeScreen(name="Vaktrommet")


def claims(token: str) -> dict[str, Any]:
    """Decode a token's claims without verifying it."""
    body = token.split(".")[1]
    said: dict[str, Any] = json.loads(urlsafe_b64decode(body + "=" * (-len(body) % 4)))
    return said


def test_screen_has_one_role_and_outlives_its_creators_session(desk: Desk) -> None:
    member(desk, VERA, "duty_officer")
    vera = entered(desk, VERA)
    made = desk.ask(WALL, vera)
    desk.ask(EndEverySession(), vera)
    desk.later(seconds=40 * 86_400)
    check = CheckScreen(secret=made.secret, utility=vera.utility)
    assert "['screen']" in str(claims(desk.ask(check).token)), "and no other"
    assert isinstance(desk.refused(check.model_copy(update={"utility": TRAINING})), ScreenNotFound)
    member(desk, SIRI, "administrator")
    siri = entered(desk, SIRI)
    [listed] = desk.ask(ListScreens(), siri).items
    assert (listed.name, listed.seen_at is not None) == ("Vaktrommet", True)
    desk.ask(EndScreen(screen_id=listed.screen_id), siri)
    assert isinstance(desk.refused(check), ScreenNotFound)
    assert len(desk.recorded("screen_made")) == len(desk.recorded("screen_ended")) == 1


def test_other_roles_cannot_create_list_or_revoke_screens(desk: Desk) -> None:
    member(desk, SIRI, "administrator")
    siri = entered(desk, SIRI)
    made = desk.ask(WALL, siri)
    member(desk, VERA, "caseworker")
    for asked in (WALL, ListScreens(), EndScreen(screen_id=made.screen_id)):
        assert desk.refused(asked, entered(desk, VERA)).code == "RoleMissing"
    elsewhere = siri.model_copy(update={"utility": TRAINING})
    assert desk.refused(EndScreen(screen_id=made.screen_id), elsewhere).code == "ScreenNotFound"
    desk.later(seconds=3600)
    assert desk.refused(WALL, siri).code == "StepUpNeeded"
