"""SMS quiet hours. Deadlines end at midnight, so reminders would otherwise arrive at night."""

from __future__ import annotations

from datetime import time, timedelta

import pytest

from services.cases.contract.events.waiting import LetterReminded
from services.chassis import clock
from services.chassis.norway.calendar import at_local_time
from services.identity.contract.events.factors import PasswordChanged
from services.notify.delivery import locked_delivery
from services.notify.delivery.rules.outcome import NotTaken
from services.notify.settings import TextHours
from tests.storage.notify.case_events import happened
from tests.storage.notify.delivery.test_account_faults import queue
from tests.storage.notify.driver import NORAS_EMAIL, NORAS_MOBILE, Driver, code_issued

NIGHTS = TextHours(texts_from_hour=7, texts_until_hour=21)


@pytest.fixture
def midnight(known: Driver, monkeypatch: pytest.MonkeyPatch) -> Driver:
    """Test fixture: the service at 00:00:30 next night, with SMS held until 07:00."""
    monkeypatch.setattr(locked_delivery, "text_hours", lambda: NIGHTS)
    known.telephone.texts.clear()
    wait_until(known, time(0, 0, 30))
    return known


def wait_until(driver: Driver, wall: time) -> None:
    """Advance the clock to the next occurrence of this Oslo local time."""
    now = clock.now()
    today = now.astimezone(clock.OSLO).date()
    times = (at_local_time(today + timedelta(days=days), wall) for days in (0, 1))
    driver.later(seconds=next((at - now).total_seconds() for at in times if at > now))


def reminded() -> LetterReminded:
    """Build a reminder that Nora has not yet answered a request for information."""
    return happened(
        LetterReminded,
        status="information_requested",
        waiting_on="firm",
        letter=1,
        when="before",
        due_at=clock.now() + timedelta(days=3),
        closes_after=None,
    )


def test_midnight_reminder_is_mailed_at_once_and_texted_in_the_morning(
    midnight: Driver,
) -> None:
    midnight.consume(reminded())
    midnight.deliver()
    assert NORAS_EMAIL in [to for to, _ in midnight.post.mails]
    assert midnight.telephone.texts == []
    wait_until(midnight, time(6, 59))
    midnight.deliver()
    assert midnight.telephone.texts == []
    wait_until(midnight, time(7, 0, 1))
    midnight.deliver()
    assert [to for to, _ in midnight.telephone.texts] == [NORAS_MOBILE]
    [text] = [each for each in midnight.deliveries() if each.channel == "sms"]
    assert text.attempts == 1, "waiting for the morning is no attempt"


def test_a_text_that_failed_in_the_evening_is_tried_again_in_the_morning(midnight: Driver) -> None:
    wait_until(midnight, time(20, 59, 50))
    midnight.telephone.planned = [NotTaken("busy")]
    midnight.consume(reminded())
    midnight.deliver()
    midnight.later(minutes=2)
    midnight.deliver()
    assert len(midnight.telephone.texts) == 1
    wait_until(midnight, time(7, 0, 1))
    midnight.deliver()
    assert len(midnight.telephone.texts) == 2


def test_security_alerts_ignore_quiet_hours(midnight: Driver) -> None:
    midnight.consume(
        PasswordChanged(
            person_id="nora", how="reset", email=NORAS_EMAIL, mobile=NORAS_MOBILE, language="nb"
        )
    )
    midnight.deliver()
    assert [to for to, _ in midnight.telephone.texts] == [NORAS_MOBILE]


def test_codes_and_emergencies_ignore_quiet_hours(midnight: Driver) -> None:
    midnight.consume(code_issued())
    queue([NORAS_MOBILE], "emergency", "sms")
    midnight.deliver()
    assert len(midnight.telephone.texts) == 2
