"""The query for cases that may have been harmed by their type's version."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import ColumnElement, and_, exists, or_, select, tuple_

from services.cases.catalogue.corrections import included_types
from services.cases.domain.transitions.base import APPROVED, BUILDING
from services.cases.meters.model import MeterJob
from services.cases.model import Case, CaseTypeVersion
from services.cases.store.access import visible_to
from services.chassis.db.work import Work


def list_suspects(work: Work) -> list[tuple[Case, bool]]:
    """Return the cases to examine, oldest first, each with whether billing lacks its line."""
    earlier = select(CaseTypeVersion.code, CaseTypeVersion.version).where(
        ~CaseTypeVersion.source.has_key("approval")
    )
    is_unbilled = exists().where(
        MeterJob.case_id == Case.id,
        MeterJob.is_waiting,
        MeterJob.line.is_(None),
        MeterJob.missing == [],
    )
    is_running = and_(Case.status.in_([*APPROVED, *BUILDING]), or_(*_other_than_building()))
    found = select(Case, is_unbilled).where(
        visible_to("staff", work.actor.utility, ""),
        tuple_(Case.type, Case.type_version).in_(earlier),
        or_(is_unbilled, Case.status == "lapsed", is_running),
    )
    return [(row, x) for row, x in work.session.execute(found.order_by(Case.submitted_at))]


def _other_than_building() -> Iterator[ColumnElement[bool]]:
    """Match the choices for which an included type gives a statement or a permit for a period."""
    for code, kind in included_types().items():
        for each in kind.definition.approval:
            if each.means in ("statement", "permit_for_period"):
                choices = (Case.form[name].astext.in_(x) for name, x in each.when.items())
                yield and_(Case.type == code, *choices)
