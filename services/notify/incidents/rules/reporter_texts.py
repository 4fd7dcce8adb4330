"""Which reporters are texted when somebody takes their report.

Anybody may report anything, with anybody's number. So that nobody can have texts sent to strangers,
they hold none of the reporter's words, and there are few of them: one an hour to a number, three to
what one source has reported, thirty in all. The reporter's own page tells everybody.
"""

from __future__ import annotations

from collections.abc import Collection
from datetime import timedelta

from services.chassis.norway import parse_mobile
from services.notify.contract.references import is_test
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.delivery.rules.call_limits import is_gathered

LATELY = timedelta(hours=1)
MOST_OF_A_SOURCE = 3
MOST = 30
"""To the reporters of one utility."""


def may_text(report: EmergencyReport, told: Collection[tuple[str, str]]) -> bool:
    """`told` are the numbers texted within the hour, each with the source of its report."""
    return (
        not is_gathered(report.source_count)
        and not is_test(report.reference)
        and _is_mobile(report.reporter.phone)
        and len(told) < MOST
        and all(phone != report.reporter.phone for phone, _ in told)
        and sum(source == report.source for _, source in told) < MOST_OF_A_SOURCE
    )


def _is_mobile(phone: str) -> bool:
    """A Norwegian one: texts to some others earn money for whoever owns the number."""
    try:
        parse_mobile(phone)
    except ValueError:
        return False
    return True
