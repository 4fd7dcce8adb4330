"""The query that searches a utility's incidents."""

from __future__ import annotations

import re
from collections.abc import Sequence

from sqlalchemy import ColumnElement, and_, func, literal_column, or_, select
from sqlalchemy.orm import Session

from services.chassis.norway import searched_phone
from services.chassis.norway.places import CadastralNumber, parse
from services.chassis.norway.streets import street_stem
from services.notify.contract.references import typed_reference
from services.notify.incidents.model.incidents import BNR, GNR, REPORTER_PHONE, WORDS, Incident

_WORD = re.compile(r"[^\W_]+")


def search(session: Session, utility: str, q: str, limit: int) -> Sequence[Incident]:
    """Return the newest matching incidents. A merged report finds its main incident."""
    main = func.coalesce(Incident.part_of, Incident.reference)
    matches = select(main).where(Incident.utility == utility, _matching(q)).correlate(None)
    found = select(Incident).where(Incident.reference.in_(matches))
    newest = found.order_by(Incident.reported_at.desc(), Incident.reference)
    return session.scalars(newest.limit(limit)).all()


def _matching(q: str) -> ColumnElement[bool]:
    """Match a reference, a reporter's phone, a plot, or whole numbers and the start of words."""
    terms = (f"{street_stem(x)}:*" if x.isalpha() else x for x in _WORD.findall(q.lower()))
    query = func.to_tsquery("simple", " & ".join(terms))
    found: list[ColumnElement[bool]] = [literal_column(WORDS).bool_op("@@")(query)]
    if reference := typed_reference(q):
        found.append(Incident.reference == reference)
    if phone := searched_phone(q):
        found.append(literal_column(REPORTER_PHONE) == phone)
    if isinstance(plot := parse(q), CadastralNumber):
        on_plot = literal_column(GNR) == str(plot.gnr), literal_column(BNR) == str(plot.bnr)
        found.append(and_(*on_plot))
    return or_(*found)
