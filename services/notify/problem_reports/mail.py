"""E-mail about problem reports, to administrators and to reporters."""

from __future__ import annotations

from collections.abc import Sequence

from services.chassis.clock import OSLO
from services.chassis.db.work import Work
from services.notify.delivery import links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.messages.catalogue import word
from services.notify.directory import store as contacts
from services.notify.directory.store import Recipient
from services.notify.problem_reports.model import Issue


def notify_administrators(work: Work, utility: str) -> None:
    """Notify administrators of new problem reports, at most once a day."""
    queue_message(
        work,
        "issue_reported",
        contacts.staff_with(work.session, utility, ["administrator"]),
        lambda _: {"link": links.operator("/feilmeldinger")},
        about=f"{utility}:{work.now.astimezone(OSLO):%Y-%m-%d}",
        utility=utility,
    )


def notify_reporters(work: Work, issue: Issue, reports: Sequence[Issue], answer: str) -> None:
    """Mail the state and the answer once to each reporter, quoting their own report."""
    recipients = {each.key: each for report in reports for each in _reporter(work, report)}
    queue_message(
        work,
        "issue_answered",
        recipients.values(),
        lambda language: {
            "what": word(f"issue_state.{issue.state}", language),
            "note": answer,
            "link": links.contractor("/status"),
        },
        about=f"{issue.reference}:{work.trace}",
        utility=issue.utility,
    )


def _reporter(work: Work, report: Issue) -> list[Recipient]:
    """Return the reporter as a recipient; empty if anonymous without an address, or inactive."""
    own = {"question": report.text}
    if report.email:
        key = f"issue:{report.email.lower()}"
        return [Recipient(key, report.language, report.email, own=own)]
    return [
        Recipient(each.key, each.language, each.email, person_id=each.person_id, own=own)
        for each in contacts.find(work.session, work.actor.utility, people=[report.person_id])
        if each.active
    ]
