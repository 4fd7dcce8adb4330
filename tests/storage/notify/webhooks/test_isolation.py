"""A change to one webhook or delivery leaves the others as they are."""

from __future__ import annotations

from services.cases.contract.events.feed import FeedExtended
from services.identity.contract.events.firms import FirmMerged
from services.identity.contract.events.sessions import SessionEnded
from services.notify.contract.operations.webhooks import (
    ListWebhooks,
    ReplayWebhook,
    SendWebhookTest,
)
from tests.storage.notify.case_events import approved
from tests.storage.notify.driver import OTHER_UTILITY, UTILITY, Driver
from tests.storage.notify.webhooks.test_webhooks import (
    ADMINISTRATOR,
    FIRM,
    FIRM_ID,
    KEY,
    change,
    create,
    expire,
    log,
    mails_about_webhooks,
    receiver,
    send,
)
from tests.support.webhook_receiver import Receiver

__all__ = ["receiver"]


def test_replay_and_test_message_add_to_one_webhooks_queue(
    driver: Driver, receiver: Receiver
) -> None:
    first, _ = create(driver, receiver), create(driver, receiver)
    change(driver, 1)
    send()
    driver.request(ReplayWebhook(webhook_id=first.webhook_id, since=first.created_at), FIRM)
    driver.request(SendWebhookTest(webhook_id=first.webhook_id), FIRM)
    assert [each.pending for each in driver.request(ListWebhooks(), FIRM).items] == [0, 2]


def test_paused_webhook_is_not_stopped_again_by_its_key_or_expiry(
    driver: Driver, receiver: Receiver
) -> None:
    create(driver, receiver, KEY, paused=True)
    driver.consume(
        SessionEnded(person_id="key-1", session_id="key-1", portal="contractor", why="key_revoked")
    )
    driver.later(days=366)
    expire()
    assert "webhook_stopped" not in mails_about_webhooks(driver)


def test_merger_moves_only_the_firms_webhooks_at_this_utility(
    driver: Driver, receiver: Receiver
) -> None:
    driver.consume(approved(), utility=OTHER_UTILITY)
    owners = [FIRM, FIRM.model_copy(update={"utility": OTHER_UTILITY}), ADMINISTRATOR]
    for owner in owners:
        create(driver, receiver, owner)
    firm = approved(3).model_dump(include=set(FirmMerged.model_fields))
    driver.consume(FirmMerged(**firm, into="sluk", into_orgnr="312124718", into_name="Sluk"))
    owners.append(FIRM.model_copy(update={"firm_id": "sluk"}))
    assert [len(driver.request(ListWebhooks(), each).items) for each in owners] == [0, 1, 1, 1]


def test_disposal_erases_no_other_cases_reference(driver: Driver, receiver: Receiver) -> None:
    create(driver, receiver)
    other = {"id": "2", "sequence": 2, "case_id": "case-2", "type": "case.disposed"}
    disposed = change(driver, 1).model_copy(update=other)
    driver.consume(FeedExtended(utility=UTILITY, changes={FIRM_ID: [disposed]}))
    send()
    assert receiver.received[0].payload["data"]["own_reference"] == "Blåbærveien"


def test_worker_that_outlives_its_lease_does_not_overwrite_the_result(
    driver: Driver, receiver: Receiver
) -> None:
    def answer_late(_payload: object) -> int:
        receiver.status = lambda _: 204
        driver.later(seconds=61)
        send()
        return 410

    webhook = create(driver, receiver)
    receiver.status = answer_late
    change(driver, 1)
    send()
    assert [(each.state, each.attempt_count) for each in log(driver, webhook)] == [("delivered", 1)]
