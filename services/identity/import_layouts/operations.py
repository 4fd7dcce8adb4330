"""RPC operations for the columns that staff have chosen for their import files."""

from __future__ import annotations

from sqlalchemy.dialects.postgresql import insert

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.identity.contract.operations.import_layouts import (
    ChosenColumns,
    GetChosenColumns,
    SetChosenColumns,
)
from services.identity.model.firms import ImportLayout


def get_chosen_columns(request: GetChosenColumns, work: Work) -> ChosenColumns:
    found = work.session.get(ImportLayout, (work.actor.utility, request.layout))
    return ChosenColumns(mapping=found.mapping if found else {})


def set_chosen_columns(request: SetChosenColumns, work: Work) -> Nothing:
    key, value = (
        {"utility": work.actor.utility, "layout": request.layout},
        {"mapping": request.mapping},
    )
    row = insert(ImportLayout).values(**key, **value)
    work.session.execute(row.on_conflict_do_update(index_elements=list(key), set_=value))
    return Nothing()
