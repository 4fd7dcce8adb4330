"""The review of a restore, which ends the pause at one utility."""

import pytest

from services.chassis import clock
from services.chassis.db import restores
from services.chassis.db.tables import Restore, RestoreTask
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.chassis.messages.refusal import NothingChanged
from services.identity.contract.operations.restores import ReviewRestore
from tests.storage.identity.driver import BERGEN, SYSTEM, TRAINING

ADMINISTRATOR = Actor(
    audience="operator", user_id="siri", utility=BERGEN, roles=frozenset({"administrator"})
)


def paused():
    with begin(SYSTEM) as work:
        return {
            x for x in (BERGEN, TRAINING) if work.session.scalar(restores.is_paused(x).select())
        }


@pytest.mark.parametrize(
    ("role", "still_paused"), [("administrator", {TRAINING}), ("archivist", {BERGEN, TRAINING})]
)
def test_only_the_administrators_review_ends_the_pause_of_their_utility(driver, role, still_paused):
    with begin(SYSTEM) as work:
        times = dict.fromkeys(("backup_at", "last_event_at", "at"), clock.now())
        work.session.add(Restore(id="night", is_complete=False, **times))
        work.session.add_all(
            RestoreTask(restore_id="night", utility=utility, role=reviewer)
            for utility in (BERGEN, TRAINING)
            for reviewer in ("administrator", "archivist")
        )
    assert paused() == {BERGEN, TRAINING}
    review = ReviewRestore(restore_id="night", role=role)

    driver.request(review, ADMINISTRATOR)

    assert paused() == still_paused
    [event] = driver.published("restore_reviewed")
    assert (event["utility_id"], event["role"]) == (BERGEN, role)
    assert isinstance(driver.refused(review, ADMINISTRATOR), NothingChanged)
