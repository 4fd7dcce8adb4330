"""Limits on the two SMS to a reporter: the status link, and the acknowledgement.

Anyone can submit a report with any phone number. To prevent abuse, the SMS contain none of the
reporter's text and are limited per hour: each kind to one per number and three per source, and both
together to thirty per utility. The report's status page is always available.
"""

from __future__ import annotations

from collections.abc import Collection
from datetime import timedelta

from services.chassis.norway import parse_mobile
from services.notify.contract.references import is_test
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.delivery.rules.call_limits import is_batched

LIMIT_WINDOW = timedelta(hours=1)
MAX_PER_SOURCE = 3
MAX_PER_UTILITY = 30
"""The maximum number of SMS per hour to the reporters of one utility."""


def may_text(report: EmergencyReport, notified: Collection[tuple[str, str]], others: int) -> bool:
    """Return whether the reporter may be sent an SMS of one kind.

    `notified` has the (number, source) pairs of that kind in the last hour, and `others` is the
    count of the other kind.
    """
    return (
        not is_batched(report.source_count)
        and not is_test(report.reference)
        and _is_mobile(report.reporter.phone)
        and len(notified) + others < MAX_PER_UTILITY
        and all(phone != report.reporter.phone for phone, _ in notified)
        and sum(source == report.source for _, source in notified) < MAX_PER_SOURCE
    )


def _is_mobile(phone: str) -> bool:
    """Accept only Norwegian mobile numbers, to prevent toll fraud through foreign ones."""
    try:
        parse_mobile(phone)
    except ValueError:
        return False
    return True
