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
from tests.storage.identity.driver import TRAINING, Driver

WALL = MakeScreen(name="Vaktrommet")


def claims(token: str) -> dict[str, Any]:
    """Decode a token's claims without verifying it."""
    body = token.split(".")[1]
    output: dict[str, Any] = json.loads(urlsafe_b64decode(body + "=" * (-len(body) % 4)))
    return output


def test_screen_has_one_role_and_outlives_its_creators_session(driver: Driver) -> None:
    member(driver, VERA, "duty_officer")
    vera = entered(driver, VERA)
    made = driver.request(WALL, vera)
    driver.request(EndEverySession(), vera)
    driver.later(seconds=40 * 86_400)
    check = CheckScreen(secret=made.secret, utility=vera.utility)
    assert "['screen']" in str(claims(driver.request(check).token)), "and no other"
    assert isinstance(
        driver.refused(check.model_copy(update={"utility": TRAINING})), ScreenNotFound
    )
    member(driver, SIRI, "administrator")
    siri = entered(driver, SIRI)
    [listed] = driver.request(ListScreens(), siri).items
    assert (listed.name, listed.seen_at is not None) == ("Vaktrommet", True)
    driver.request(EndScreen(screen_id=listed.screen_id), siri)
    assert isinstance(driver.refused(check), ScreenNotFound)
    assert len(driver.recorded("screen_made")) == len(driver.recorded("screen_ended")) == 1


def test_other_roles_cannot_create_list_or_revoke_screens(driver: Driver) -> None:
    member(driver, SIRI, "administrator")
    siri = entered(driver, SIRI)
    made = driver.request(WALL, siri)
    member(driver, VERA, "caseworker")
    for requested in (WALL, ListScreens(), EndScreen(screen_id=made.screen_id)):
        assert driver.refused(requested, entered(driver, VERA)).code == "RoleMissing"
    elsewhere = siri.model_copy(update={"utility": TRAINING})
    assert driver.refused(EndScreen(screen_id=made.screen_id), elsewhere).code == "ScreenNotFound"
    driver.later(seconds=3600)
    assert driver.refused(WALL, siri).code == "StepUpNeeded"


def test_last_seen_is_updated_once_an_hour(driver: Driver) -> None:
    member(driver, SIRI, "administrator")
    siri = entered(driver, SIRI)
    check = CheckScreen(secret=driver.request(WALL, siri).secret, utility=siri.utility)
    seen = []
    for minutes in (0, 59, 2):
        driver.later(minutes * 60)
        driver.request(check)
        seen.append(driver.request(ListScreens(), siri).items[0].seen_at)
    assert seen[0] == seen[1] < seen[2]
