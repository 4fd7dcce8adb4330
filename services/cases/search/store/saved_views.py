"""Saved views: a person's own filters at one utility and portal."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import ColumnElement, and_, bindparam, delete, select

from services.cases.contract.errors import TooManyViews, ViewNotFound
from services.cases.contract.types.overview import CaseFilters
from services.cases.model import SavedView
from services.chassis.db.planned import PLANNED
from services.chassis.db.work import Work
from services.chassis.ids import new_id

MAX_VIEWS = 20
_OWN = (
    select(SavedView)
    .filter_by(
        utility=bindparam("utility"), portal=bindparam("portal"), person_id=bindparam("person_id")
    )
    .order_by(SavedView.id)
    .execution_options(**PLANNED)
)


def list_own(work: Work) -> Sequence[SavedView]:
    """Return the actor's saved views, oldest first."""
    actor = work.actor
    requested = {"utility": actor.utility, "portal": actor.audience, "person_id": actor.user_id}
    return work.session.scalars(_OWN, requested).all()


def save(work: Work, name: str, filters: CaseFilters) -> SavedView:
    """Create a saved view or replace one of the same name. Raises TooManyViews beyond twenty."""
    views = list_own(work)
    chosen = filters.model_dump(mode="json", exclude_defaults=True)
    for view in views:
        if view.name == name:
            view.filters = chosen
            return view
    if len(views) >= MAX_VIEWS:
        raise TooManyViews(most=MAX_VIEWS)
    view = SavedView(
        id=new_id(),
        utility=work.actor.utility,
        portal=work.actor.audience,
        person_id=work.actor.user_id,
        name=name,
        filters=chosen,
        created_at=work.now,
    )
    work.session.add(view)
    work.session.flush()
    return view


def delete_view(work: Work, view_id: str) -> None:
    """Delete one of the actor's saved views. Raises ViewNotFound."""
    gone = delete(SavedView).where(_mine(work), SavedView.id == view_id).returning(SavedView.id)
    if work.session.scalar(gone) is None:
        raise ViewNotFound


def _mine(work: Work) -> ColumnElement[bool]:
    return and_(
        SavedView.utility == work.actor.utility,
        SavedView.portal == work.actor.audience,
        SavedView.person_id == work.actor.user_id,
    )
