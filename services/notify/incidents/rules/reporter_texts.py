"""Limits on the SMS that confirms an acknowledged report to its reporter.

Anyone can submit a report with any phone number. To prevent abuse, the SMS contains none of the
reporter's text and is limited per hour: one per number, three per source, thirty per utility. The
report's status page is always available.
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


def may_text(report: EmergencyReport, notified: Collection[tuple[str, str]]) -> bool:
    """Return whether the reporter may be sent an SMS, given the last hour's (number, source)
    pairs.
    """
    return (
        not is_batched(report.source_count)
        and not is_test(report.reference)
        and _is_mobile(report.reporter.phone)
        and len(notified) < MAX_PER_UTILITY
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
