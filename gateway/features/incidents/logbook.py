"""CSV export of the duty centre's incident logs."""

from __future__ import annotations

from collections.abc import AsyncIterator, Iterator

from gateway.platform.formats.phones import national_phone
from gateway.platform.formats.spreadsheet import BOM, lines, local
from gateway.platform.session import Caller
from gateway.platform.texts import texts
from services.notify.contract.operations.logbook import ReadLogbook
from services.notify.contract.types.incidents import IncidentView
from services.notify.contract.types.logbook import Logbook, LoggedIncident

COLUMNS = (
    *("reference", "place", "severity", "cause", "at", "what"),
    *("by", "phone", "answered", "report", "text"),
)


def heading(caller: Caller) -> bytes:
    """Return the CSV header row."""
    say = texts().bound(caller.language)
    return (BOM + lines([[say(f"logbook.column.{column}") for column in COLUMNS]])).encode()


async def stream_logbook_csv(
    caller: Caller, portal: str, request: ReadLogbook, page: Logbook
) -> AsyncIterator[bytes]:
    """Yield the CSV header and rows, fetching each page only when the client has read the last.

    `portal` is the operator portal's base URL, used for links to photos.
    """
    yield heading(caller)
    while True:
        yield lines(row for each in page.items for row in _rows(each, caller, portal)).encode()
        if page.next is None:
            return
        page = await caller.call(request.model_copy(update={"cursor": page.next}))


def incident_log_csv(caller: Caller, portal: str, incident: IncidentView) -> bytes:
    return heading(caller) + lines(_rows(incident, caller, portal)).encode()


def _rows(
    incident: LoggedIncident | IncidentView, caller: Caller, portal: str
) -> Iterator[list[str]]:
    """Yield one CSV row per log entry, oldest first."""
    say = texts().bound(caller.language)
    cause = say(f"incident.causes.{incident.cause}") if incident.cause else ""
    about = [incident.reference, incident.place, say(f"severity.{incident.severity}"), cause]
    for entry in incident.log:
        what, phone = say(f"incident.did.{entry.kind}"), national_phone(entry.phone)
        answered = "" if entry.answered is None else say(f"answer.{_yes_or_no(entry.answered)}")
        text = entry.text
        if entry.photo:
            text = f"{portal}/api/v1/documents/{entry.photo.document_id}/content"
        who = [entry.by, phone, answered, entry.report]
        yield [*about, local(entry.at), what, *who, text]


def _yes_or_no(content: bool) -> str:
    return "yes" if content else "no"
