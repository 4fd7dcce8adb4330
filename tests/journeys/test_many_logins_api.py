"""Two hundred concurrent logins all get a response and do not block a logged-in user."""

from __future__ import annotations

from collections import Counter

import pytest

from deploy.local.description import Description
from tests.journeys.visitor import Visitor
from tests.support.crowd import Scene, newcomers

pytestmark = pytest.mark.proof

PEOPLE, TIMES = 40, 5


def test_two_hundred_logins_succeed_or_are_asked_to_retry(
    testbed: Description, firm_admin: Visitor
) -> None:
    emails = newcomers(testbed, PEOPLE)
    logins, work = Scene(testbed, firm_admin).rush(emails * TIMES, seconds=3)
    output = Counter(answer.status for answer in logins)
    assert len(logins) == PEOPLE * TIMES
    assert output.keys() <= {201, 429, 503, 504}, output  # `BENCH=logins` measures the latency
    assert output[201], "a slow machine lets fewer on, but not nobody"
    assert all(answer.retry_after > 0 for answer in logins if answer.status in (429, 503))
    assert {answer.status for answer in work} == {200}
