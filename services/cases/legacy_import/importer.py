"""Import legacy cases in small batches, so that other requests are not blocked.

Each staged row is validated and becomes "ready" or "stopped". Ready rows are imported once an
administrator starts the import. A case retains its number, and a re-uploaded row updates its case
unless the case has been changed in the portal. No notifications are sent.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, datetime
from typing import Any

from services.cases.case.locked_draft import LockedDraft
from services.cases.catalogue.case_type import CaseType
from services.cases.contract.events.legacy_cases import BroughtCase, LegacyCasesBrought
from services.cases.contract.types.decisions import DecisionView
from services.cases.contract.types.drafts import Origin
from services.cases.contract.types.legacy_cases import LegacyProblem
from services.cases.contract.types.parties import FirmRef, PartyRight, PartyRole, PersonRef
from services.cases.domain.deadlines import local_day
from services.cases.domain.internal_answers import without_internal
from services.cases.domain.legacy_rows import LegacyCase, Vocabulary, read_row
from services.cases.domain.statuses import ENDED
from services.cases.domain.transitions.base import DECIDED
from services.cases.legacy_import.store import firms, imports, notes
from services.cases.model import AwaitedParty, Case, CaseHistory, CaseParty, KnownFirm, StagedCase
from services.cases.store import (
    case_types,
    cases,
    clocks,
    handling_rounds,
    identity,
    parties,
    zones,
)
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.messages import Actor
from services.chassis.norway import start_of_day

VALIDATE_BATCH_SIZE = 500
IMPORT_BATCH_SIZE = 250
"""Rows imported per transaction: about a second at most, with no contended locks."""
CHANGED_HERE = LegacyProblem(column="number", code="changed_here", keeps_out=False)
NUMBER_TAKEN = LegacyProblem(column="number", code="number_taken", keeps_out=True)
ROLES: tuple[PartyRole, PartyRole] = ("PRO", "UTF")
DESCRIPTION_ROLES = ("description", "place_description")
"""A description is imported into the first of these that the case type has."""


def validate_next(work: Work) -> int:
    """Validate the next batch of staged rows and return its size."""
    rows = imports.lock_due(work.session, "unread", VALIDATE_BATCH_SIZE)
    if not rows:
        return 0
    words = imports.get_vocabulary(work.session, rows[0].utility, work.now)
    for row in rows:
        case = _read(row, words, work)
        row.state = "ready" if case else "stopped"
        if case is not None:
            row.orgnr, row.has_ended = case.orgnr, case.has_ended
    imports.write_back(work.session, rows)
    return len(rows)


def _read(row: StagedCase, words: Vocabulary, work: Work) -> LegacyCase | None:
    """Parse a staged row and store its problems on it; return None if any blocks the import."""
    today = local_day(work.now)
    case, row.problems = read_row(
        row.number, row.corrected_cells, words, today=today, repeated=row.repeated
    )
    return case


def import_next(work: Work) -> int:
    """Create or update the cases for the next batch of ready rows and return its size."""
    rows = imports.lock_due(work.session, "ready", IMPORT_BATCH_SIZE)
    if not rows:
        imports.stop_finished(work.session)
        return 0
    brought = _Batch(work, rows).bring()
    imports.write_back(work.session, rows)
    _publish(work, rows[0].utility, brought)
    return len(rows)


def link_firms_next(work: Work) -> int:
    """Link imported cases to applicants and parties approved since; return the number of cases."""
    found = _link_applicants(work) or _link_parties(work)
    for row in found:
        row.version += 1
    if found:
        _publish(work, found[0].utility, found)
    return len(found)


def _link_applicants(work: Work) -> list[Case]:
    found = firms.lock_unlinked_applicants(work.session, IMPORT_BATCH_SIZE)
    for row, firm in found:
        row.firm = firm.ref
    return [row for row, _ in found]


def _link_parties(work: Work) -> list[Case]:
    found = firms.lock_unlinked_parties(work.session, IMPORT_BATCH_SIZE)
    for awaited, row, firm in found:
        work.session.delete(awaited)
        others = parties.list_current(work.session, row.id)  # it may already be invited
        if firm.firm_id not in {row.firm_id, *(each.firm_id for each in others)}:
            work.session.add(_party(row, firm, awaited.role))
    return list({row.id: row for _, row, _ in found}.values())


def _publish(work: Work, utility: str, rows: Sequence[Case]) -> None:
    if not rows:
        return
    summaries = [
        BroughtCase(
            case_id=row.id,
            revision=row.version,
            number=row.number or "",
            status=row.status,
            waiting_on=row.waiting_on,
            firm_id=row.firm_id,
            parties=row.parties,
            type=row.type,
            type_title=row.type_title["nb"],
            title=row.title,
            place=row.place,
            firm_name=row.firm_name,
            firm_orgnr=row.firm_orgnr,
        )
        for row in rows
    ]
    event = LegacyCasesBrought(batch=new_id(), cases=summaries)
    work.emit(event, utility=utility, by=Actor.system("cases", utility))


class _Batch:
    """A batch of one utility's staged rows, with their related data loaded in bulk."""

    def __init__(self, work: Work, rows: Sequence[StagedCase]) -> None:
        self.work, self.rows = work, rows
        self.utility = rows[0].utility
        session = work.session
        self.words = imports.get_vocabulary(session, self.utility, work.now)
        parsed = {row.number: self._parse(row) for row in rows}
        self.understood = {number: case for number, case in parsed.items() if case}
        named = {
            n
            for each in self.understood.values()
            for n in (each.orgnr, each.designer, each.builder)
        }
        self.firms = firms.find(session, self.utility, named)
        new = [row.number for row in rows if row.case_id is None]
        self.taken = imports.list_taken(session, self.utility, new)
        known = [row.case_id for row in rows if row.case_id]
        self.known = (
            {case.id: case for case in cases.lock_skipping_locked(session, known)} if known else {}
        )
        self.caseworkers = {
            person.name: person
            for person in identity.list_staff(session, self.utility, "caseworker")
        }
        self.new: list[tuple[Case, LegacyCase]] = []

    def bring(self) -> list[Case]:
        """Import the rows and return the cases that were created or changed."""
        brought = [case for row in self.rows if (case := self._one(row)) is not None]
        self._add_new()
        session, now = self.work.session, self.work.now
        notes.add(session, [(x, self.understood[x.number or ""].note) for x in brought])
        handling_rounds.delete_of(session, [case.id for case in brought if case.id in self.known])
        for case in brought:
            handling_rounds.start_imported(session, case, case.moves, now, case.status)
        return brought

    def _parse(self, row: StagedCase) -> LegacyCase | None:
        case = _read(row, self.words, self.work)
        if case is None:
            row.state = "stopped"
        return case

    def _one(self, row: StagedCase) -> Case | None:
        legacy = self.understood.get(row.number)
        if legacy is None:
            return None
        if row.case_id is None and row.number in self.taken:
            row.state, row.problems = "stopped", [*row.problems, NUMBER_TAKEN]
            return None
        case = self.known.get(row.case_id) if row.case_id else self._begin(row)
        if case is None:  # locked by another transaction: retry in a later batch
            return None
        row.state = "done"
        if case.moves > row.moves:
            row.problems = [*row.problems, CHANGED_HERE]
            return None
        self._write(case, legacy)
        row.case_id, row.moves = case.id, case.moves
        return case

    def _begin(self, row: StagedCase) -> Case:
        return Case(
            id=new_id(),
            utility=self.utility,
            number=row.number,
            moves=0,
            version=0,
            updated_at=self.work.now,
            contact=None,
            caseworker=None,
            parties={},
            previous_firms=[],
            earlier_decisions=[],
            origin=Origin(),
            place="",
            property_text="",
        )

    def _write(self, row: Case, legacy: LegacyCase) -> None:
        """Copy the imported values to the case and add a history entry."""
        work = self.work
        case_type = case_types.get_newest(work.session, self.utility, legacy.type, work.now)
        case = LockedDraft(work, row, actor=Actor.system("cases", self.utility))
        case.set_type(case_type)
        row.submitted_at, row.place = start_of_day(legacy.received_on), legacy.address
        case.set_form(without_internal(_form(case_type, legacy), row.internal_answers))
        received, ended = start_of_day(legacy.received_on), _begin_of(legacy.ended_on)
        row.title, row.status = legacy.title, legacy.status
        case.update_turn()
        row.firm = self._firm(legacy)
        row.created_at = row.submitted_at = row.received_at = row.complete_at = received
        row.updated_at = ended or received
        row.decision = _decision(legacy, ended)
        if row.waiting_on == "utility":
            row.caseworker = self.caseworkers.get(legacy.caseworker)
            row.zone = zones.route(
                work.session, self.utility, [legacy.place] if legacy.place else []
            )
        if row.moves == 0:
            self.new.append((row, legacy))
        self._write_history(row, legacy)

    def _firm(self, legacy: LegacyCase) -> FirmRef:
        """Return the applicant; an unapproved firm has no id until it is approved and linked."""
        firm = self.firms.get(legacy.orgnr)
        return firm.ref if firm else FirmRef(firm_id="", name=legacy.firm, orgnr=legacy.orgnr)

    def _write_history(self, row: Case, legacy: LegacyCase) -> None:
        row.moves += 1
        row.version += 1
        entry = CaseHistory(
            case_id=row.id,
            sequence=row.moves,
            at=self.work.now,
            action="bring_over",
            status=row.status,
            by_audience="system",
            by_id="",
            by_name="",
            written_by="",
            internal=True,
            facts={"caseworker": legacy.caseworker, "firm": legacy.firm, "orgnr": legacy.orgnr},
        )
        self.work.append(entry)

    def _add_new(self) -> None:
        """Insert the new cases and parties; start the clock where it is the utility's turn."""
        session = self.work.session
        further = [each for row, legacy in self.new for each in self._other_parties(row, legacy)]
        session.add_all(row for row, _ in self.new)
        session.flush()  # the rows below reference the cases
        session.add_all(further)
        for row, _ in self.new:
            if row.waiting_on == "utility" and row.received_at:
                case_type = case_types.get(session, row.type, row.type_version)
                rule = case_type.definition.deadline
                clocks.advance(session, row, rule, "start", row.received_at)

    def _other_parties(self, row: Case, legacy: LegacyCase) -> Iterator[CaseParty | AwaitedParty]:
        """Yield a party for the designer and the builder, skipping duplicates and the applicant."""
        named = dict(zip((legacy.designer, legacy.builder), ROLES, strict=True))
        for orgnr, role in named.items():
            firm = self.firms.get(orgnr)
            if firm and firm.firm_id != row.firm_id and firm.firm_id not in row.parties:
                yield _party(row, firm, role)
            elif orgnr and not firm and orgnr != legacy.orgnr:
                yield AwaitedParty(case_id=row.id, orgnr=orgnr, utility=row.utility, role=role)


def _party(row: Case, firm: KnownFirm, role: PartyRole) -> CaseParty:
    """Add a firm as an active party: a contributor on an open case, a reader on an ended one."""
    right: PartyRight = "read" if row.status in ENDED else "contribute"
    row.parties = {**row.parties, firm.firm_id: right}
    return CaseParty(
        id=new_id(),
        case_id=row.id,
        utility=row.utility,
        firm=firm.ref,
        role=role,
        right=right,
        state="active",
        invited_by_id="",
        invited_by_name="",
        invited_at=row.created_at,
        answered_at=row.created_at,
    )


def _form(case_type: CaseType, legacy: LegacyCase) -> dict[str, Any]:
    """Build form answers from the imported values that the case type has fields for."""
    form: dict[str, Any] = {}
    if legacy.place and case_type.property_field:
        form[case_type.property_field] = [legacy.place.model_dump(mode="json")]
    for roles, text in (
        (("owner_name", "business_name"), legacy.client),
        (DESCRIPTION_ROLES, legacy.description),
    ):
        field = next(filter(None, map(case_type.field, roles)), None)
        if field and text:
            form[field.name] = text[: field.max_length or len(text)]
    return form


def _decision(legacy: LegacyCase, ended: datetime | None) -> DecisionView | None:
    """Build a decision with outcome and date only; its text is in the old system's letter."""
    if ended is None or legacy.status not in DECIDED:
        return None
    by = PersonRef(person_id="", name=legacy.caseworker) if legacy.caseworker else None
    return DecisionView.model_validate(
        {"outcome": legacy.status, "text": "", "decided_by": by, "decided_at": ended}
    )


def _begin_of(day: date | None) -> datetime | None:
    return start_of_day(day) if day else None
