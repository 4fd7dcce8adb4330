"""CSV export of the merged audit log."""

from __future__ import annotations

import json
from collections.abc import AsyncIterator, Mapping

from gateway.features.accounts.audit_facts import FactWriter
from gateway.features.accounts.audit_logs import WholeEntry, WholeTrail, search_audit_logs
from gateway.platform.formats.spreadsheet import BOM, lines
from gateway.platform.session import Caller
from gateway.platform.texts import texts
from gateway.ui.audit_labels import tag_label
from services.chassis.clock import OSLO
from services.identity.contract.operations.trail import ListTrail

COLUMNS = (
    *("at", "action", "actor", "firm", "subject", "details", "service"),
    *("tag", "chain", "position", "hash", "facts"),
)


async def export_audit_log(caller: Caller, filters: ListTrail) -> AsyncIterator[bytes]:
    """Return a stream of all matching entries as CSV, newest first.

    An export is never silently incomplete. If a service is unavailable, this raises CallFailed or
    RemoteRefusal; if one fails later, the download is aborted.
    """
    request = filters.model_copy(update={"export": True, "cursor": "", "limit": 100})
    first = await search_audit_logs(caller, request)
    return _stream(caller, request, first, await FactWriter.for_caller(caller))


async def _stream(
    caller: Caller, request: ListTrail, page: WholeTrail, writer: FactWriter
) -> AsyncIterator[bytes]:
    translate = texts().bound(caller.language)
    yield (BOM + lines([[translate(f"audit.column.{column}") for column in COLUMNS]])).encode()
    while True:
        names = {chain.chain: chain.name for chain in page.chains if chain.name}
        yield lines(_cells(entry, names, writer) for entry in page.items).encode()
        if page.next is None:
            return
        page = await search_audit_logs(caller, request.model_copy(update={"cursor": page.next}))


def _cells(entry: WholeEntry, names: Mapping[str, str], writer: FactWriter) -> list[str]:
    translate = texts().bound(writer.language)
    nobody = translate("trail.system" if entry.actor_audience == "system" else "trail.stranger")
    subject = names.get(entry.chain, "")
    logged_in = subject if entry.tag.startswith("session_opened.") else ""
    return [
        entry.at.astimezone(OSLO).strftime("%Y-%m-%d %H:%M:%S"),
        tag_label(entry.tag, writer.language),
        entry.actor_name or entry.actor_id or logged_in or nobody,
        entry.actor_firm,
        subject,
        writer.sentence(entry.facts),
        translate(f"trail.services.{entry.service}"),
        entry.tag,
        entry.chain,
        str(entry.position),
        entry.hash,
        json.dumps(entry.facts, ensure_ascii=False, sort_keys=True),
    ]
