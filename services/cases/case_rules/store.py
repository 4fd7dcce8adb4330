"""Queries for rules and their versions."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import bindparam, func, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.cases.case_rules.rules import Setup
from services.cases.catalogue.acceptance_rule import METER_REPLACEMENT_ID, meter_replacement
from services.cases.contract.rule_errors import RuleNotFound
from services.cases.contract.types.case_rules import CaseRuleKind, RuleTerms
from services.cases.model import CaseDocument, CaseRule, Zone
from services.cases.store import case_types, identity
from services.chassis.db.planned import PLANNED
from services.chassis.db.work import Work

_CURRENT = (
    select(CaseRule)
    .where(CaseRule.utility == bindparam("utility"), CaseRule.retired_at.is_(None))
    .order_by(CaseRule.kind.desc(), CaseRule.position, CaseRule.id)
    .execution_options(**PLANNED)
)


def list_stored(session: Session, utility: str) -> Sequence[CaseRule]:
    """Return the current version of each stored rule, routing rules first, in order."""
    return session.scalars(_CURRENT, {"utility": utility}).all()


def list_current(session: Session, utility: str) -> Sequence[CaseRule]:
    """Return the current rules, including the built-in one if the utility has stored none yet."""
    stored = list_stored(session, utility)
    has_saved = session.get(CaseRule, (utility, METER_REPLACEMENT_ID, 0)) is not None
    return stored if has_saved else [_built_in(utility)]


def list_versions(session: Session, utility: str, rule_id: str) -> Sequence[CaseRule]:
    """Return all versions of a rule, newest first. Raises RuleNotFound."""
    versions = session.scalars(
        select(CaseRule).filter_by(utility=utility, id=rule_id).order_by(CaseRule.version.desc())
    ).all()
    if not versions and rule_id != METER_REPLACEMENT_ID:
        raise RuleNotFound
    return versions or [_built_in(utility)]


def lock_all(session: Session, utility: str) -> Sequence[CaseRule]:
    """Serialise changes to a utility's rules until the transaction ends, and return the rules.

    The built-in rule is stored before the first change, so that it is edited like any other.
    """
    key = func.hashtextextended(f"case_rules:{utility}", 0)
    session.execute(select(func.pg_advisory_xact_lock(key)))
    rule = _built_in(utility)
    values = {column.key: getattr(rule, column.key) for column in CaseRule.__table__.columns}
    session.execute(insert(CaseRule).values(values).on_conflict_do_nothing())
    return list_stored(session, utility)


def _built_in(utility: str) -> CaseRule:
    return CaseRule(
        utility=utility,
        id=METER_REPLACEMENT_ID,
        version=0,
        kind="acceptance",
        position=1,
        terms=meter_replacement(),
    )


def add_version(
    work: Work, rule_id: str, version: int, terms: RuleTerms, *, kind: CaseRuleKind, position: int
) -> CaseRule:
    """Store a version, saved now by the actor. Any previous version must have been retired."""
    rule = CaseRule(
        utility=work.actor.utility,
        id=rule_id,
        version=version,
        kind=kind,
        position=position,
        terms=terms,
        saved_at=work.now,
        saved_by_id=work.actor.user_id,
    )
    work.session.add(rule)
    return rule


def load_setup(session: Session, utility: str, at: datetime) -> Setup:
    """Load the case types, zones and caseworkers against which rules are checked."""
    zones = session.execute(select(Zone.code, Zone.name).filter_by(utility=utility))
    caseworkers = identity.list_staff(session, utility, "caseworker")
    return Setup(
        types={each.definition.code: each for each in case_types.list_newest(session, utility, at)},
        zones=dict(zones.all()),
        caseworker_ids=frozenset(each.person_id for each in caseworkers),
    )


def list_file_states(session: Session, case_id: str) -> set[str]:
    """Return the inspection states that occur among a case's submitted files."""
    sent = CaseDocument.case_id == case_id, CaseDocument.sent_at.is_not(None)
    return set(session.scalars(select(CaseDocument.state).where(*sent).distinct()))
