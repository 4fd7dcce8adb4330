"""RPC operation for importing a utility's existing users from a file."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from services.chassis.db.work import Work
from services.identity.accounts import user_file
from services.identity.contract.errors import LastAdministrator
from services.identity.contract.operations.user_import import ImportUsers
from services.identity.contract.types.enums import FirmRole
from services.identity.contract.types.user_import import (
    ImportedUser,
    ImportLine,
    ImportOutcome,
    ImportReport,
    LineProblem,
)
from services.identity.model.people import Membership, Person
from services.identity.people.account import Account
from services.identity.people.caller import ensure_not_on_hold
from services.identity.store import firms, people, users


def import_users(request: ImportUsers, work: Work) -> ImportReport:
    """Import users row by row; invalid rows are reported and the rest are applied.

    Never overwrites values that users set themselves. Raises OnHold, UnreadableFile.
    """
    ensure_not_on_hold(work)
    lines = user_file.read(request.content, request.options)
    with work.savepoint(undo=request.dry_run):  # a dry run is rolled back
        done = list(_import_rows(work, lines))
        counts: dict[ImportOutcome, int] = dict(Counter(line.outcome for line in done))
        work.record(
            "users_imported",
            chain=f"utility:{work.actor.utility}",
            facts={str(outcome): number for outcome, number in counts.items()},
        )
    return ImportReport(dry_run=request.dry_run, lines=done, counts=counts)


def _import_rows(work: Work, lines: list[user_file.Line]) -> Iterator[ImportLine]:
    seen: set[tuple[str, str]] = set()
    for line in lines:
        user, key = line.user, (line.email.lower(), line.user.orgnr if line.user else "")
        problems = line.problems
        outcome: ImportOutcome = "refused"
        if user is not None and key in seen:
            problems = [LineProblem(field="email", code="repeated")]
        elif user is not None:
            seen.add(key)
            outcome, problems = _import_user(work, user)
        yield ImportLine(line=line.number, email=line.email, outcome=outcome, problems=problems)


def _import_user(work: Work, user: ImportedUser) -> tuple[ImportOutcome, list[LineProblem]]:
    firm_id = firms.id_of(work.session, user.orgnr, work.actor.utility)
    if firm_id is None:
        return "refused", [LineProblem(field="orgnr", code="firm_unknown")]
    utility, roles = work.actor.utility, sorted(set(user.roles))
    users.lock_administration(work.session, f"{firm_id}@{utility}")
    person = people.find_by_email(work.session, user.email) or people.create(
        work.session, work.now, email=user.email, name=user.name, language=user.language
    )
    membership = work.session.get(Membership, (person.person_id, firm_id, utility))
    if membership is not None and sorted(membership.roles) == roles:
        return "unchanged", []
    if membership is None and users.has_left(work.session, person.person_id, firm_id, utility):
        return "refused", [LineProblem(field="email", code="user_removed")]
    try:
        _ensure_administrator_remains(work, person, firm_id, roles)
    except LastAdministrator:
        return "refused", [LineProblem(field="roles", code="last_administrator")]
    new = person.revision == 0
    people.join_firm(work.session, person.person_id, firm_id, utility, roles)
    if membership is not None:
        work.session.refresh(membership)
    Account(work, person).publish(utility)
    return ("new" if new else "changed" if membership is not None else "added"), []


def _ensure_administrator_remains(
    work: Work, person: Person, firm_id: str, roles: Sequence[FirmRole]
) -> None:
    left = users.administrators(work.session, firm_id, work.actor.utility)
    if "firm_admin" not in roles and left == {person.person_id}:
        raise LastAdministrator
