"""E-mail about problem reports, to administrators and to reporters."""

from __future__ import annotations

from collections.abc import Sequence

from services.chassis.clock import OSLO
from services.chassis.db.work import Work
from services.notify.delivery import capacities, links
from services.notify.delivery.capacities import Capacity
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.messages.catalogue import word
from services.notify.delivery.recipients import Recipient
from services.notify.problem_reports.model import Issue


def notify_administrators(work: Work, utility: str) -> None:
    """Notify administrators of new problem reports, at most once a day."""
    queue_message(
        work,
        "issue_reported",
        [capacities.role("administrator")],
        lambda _: {"link": links.operator("/feilmeldinger")},
        about=f"{utility}:{work.now.astimezone(OSLO):%Y-%m-%d}",
        utility=utility,
    )


def notify_reporters(work: Work, issue: Issue, reports: Sequence[Issue], answer: str) -> None:
    """Mail the state and the answer once to each reporter, quoting their own report."""
    queue_message(
        work,
        "issue_answered",
        [_reporter(each) for each in reports if each.email or each.person_id],
        lambda language: {
            "what": word(f"issue_state.{issue.state}", language),
            "note": answer,
            "link": links.contractor("/status"),
        },
        about=f"{issue.reference}:{work.trace}",
        utility=issue.utility,
    )


def _reporter(report: Issue) -> Capacity | Recipient:
    if report.email:
        key, own = f"issue:{report.email.lower()}", {"question": report.text}
        return Recipient(key, report.language, report.email, own=own)
    return capacities.account(report.person_id, question=report.text)
