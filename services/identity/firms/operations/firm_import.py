"""RPC operation for importing a utility's existing firms from a file."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from services.chassis.db.work import Work
from services.chassis.messages import InvalidRequest
from services.chassis.tables import folded
from services.identity.catalogue.trades import ensure_professions, offered, trades
from services.identity.contract.operations.firm_import import ImportFirms
from services.identity.contract.types.firm_import import (
    FirmImportLine,
    FirmImportOutcome,
    FirmImportReport,
    ImportedFirm,
)
from services.identity.contract.types.user_import import LineProblem
from services.identity.firms import firm_file
from services.identity.firms.firm_record import profile_of
from services.identity.firms.imported_firms import upsert_imported_firm
from services.identity.people.caller import ensure_not_on_hold
from services.identity.store import utilities


def import_firms(request: ImportFirms, work: Work) -> FirmImportReport:
    """Import firms row by row; invalid rows are reported and the rest are applied.

    A suspended firm stays suspended. Raises OnHold, UnreadableFile.
    """
    ensure_not_on_hold(work)
    names_by_code = {each.code: (each.code, *each.title.values()) for each in trades().professions}
    lines = firm_file.read(
        request.content,
        {code: [folded(w) for w in names] for code, names in names_by_code.items()},
        request.options,
    )
    with work.savepoint(undo=request.dry_run):  # a dry run is rolled back
        done = list(_import_rows(work, lines))
        counts: dict[FirmImportOutcome, int] = dict(Counter(line.outcome for line in done))
        work.record(
            "firms_imported",
            chain=f"utility:{work.actor.utility}",
            facts={str(outcome): number for outcome, number in counts.items()},
        )
    return FirmImportReport(dry_run=request.dry_run, lines=done, counts=counts)


def _import_rows(work: Work, lines: list[firm_file.Line]) -> Iterator[FirmImportLine]:
    seen: set[str] = set()
    for line in lines:
        firm, problems = line.firm, line.problems
        outcome: FirmImportOutcome = "refused"
        if firm is not None and firm.orgnr in seen:
            problems = [LineProblem(field="orgnr", code="repeated")]
        elif firm is not None:
            seen.add(firm.orgnr)
            outcome, problems = _import_firm(work, firm)
        yield FirmImportLine(line=line.number, name=line.name, outcome=outcome, problems=problems)


def _import_firm(work: Work, firm: ImportedFirm) -> tuple[FirmImportOutcome, list[LineProblem]]:
    try:
        chosen = utilities.get(work.session, work.actor.utility).professions
        professions = ensure_professions(firm.professions, offered(chosen))
    except InvalidRequest:
        return "refused", [LineProblem(field="professions", code="literal_error")]
    profile = profile_of(firm, firm.emails, professions)
    _, outcome = upsert_imported_firm(work, work.actor.utility, firm.orgnr, profile, approve=True)
    return outcome, []
