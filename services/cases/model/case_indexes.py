"""Indexes of the `case` table, and the SQL expressions used for sorting and search."""

from __future__ import annotations

from sqlalchemy import Index, text

NOT_DUE = "9999-12-31 00:00:00+00"
"""Sentinel timestamp that sorts cases without a deadline last."""
QUEUE_DUE = "LEAST(due_order, deemed_at)"
"""SQL for the deadline by which the staff's lists are sorted."""
SUBMITTED = text("submitted_at IS NOT NULL")
"""SQL condition for submitted cases, the only cases that the utility sees."""
UNFINISHED = text(
    "submitted_at IS NOT NULL AND (ball <> 'nobody'"
    " OR status IN ('approved', 'approved_with_conditions', 'under_construction'))"
)
"""SQL condition for submitted cases that wait on either side or may be under construction."""


def field_of(role: str) -> str:
    """Return SQL for the name of the form field that has a role; see `Case.role_fields`."""
    return f"COALESCE(role_fields ->> '{role}', '{role}')"


def answer_to(role: str) -> str:
    """Return SQL for the answer to the field that has a role, as text; null if there is none."""
    return f"(form ->> {field_of(role)})"


PLACED_LAT, PLACED_LON = (
    f"(CAST(((form -> {field_of('properties')}) -> 0) ->> '{part}' AS double precision))"
    for part in ("lat", "lon")
)
"""SQL for the coordinates of the case's first property, in degrees; null if it has none."""
EXTENT = "form_extent(form)"
"""SQL for the box around the form's properties and drawings; this service defines the function."""
PLANNED_START = answer_to("planned_start")
OWN_REFERENCE, FITTER = "own_reference", "responsible_name"
"""The roles of the answers that lists show."""
FITTER_KEY = f"lower(form ->> {field_of(FITTER)})"
"""SQL for the fitter's name as the filter compares it; null if the form names none."""
PROPOSER_ID = "(proposal #>> '{proposed_by,person_id}')"
"""SQL for the id of the person who proposed the decision; null without a proposal."""
TO_BE_BUILT = text("status IN ('approved', 'approved_with_conditions', 'under_construction')")
"""SQL condition for approved cases whose work is not yet reported complete."""
OWING = text("ball = 'firm' AND status IN ('completion_reported', 'documentation_returned')")
"""SQL condition for cases whose work is complete and whose firm still owes documentation."""
MAY_HAVE_TASK = text(
    "(firm_asked_at IS NOT NULL OR plugin_task IS NOT NULL "
    "OR status IN ('information_requested', 'approved', "
    "'approved_with_conditions', 'under_construction', 'completion_reported', "
    "'documentation_returned'))"
)
"""SQL condition that holds for every case with a task for its firm (`store/firm_tasks.py`)."""
SEARCH = (
    "to_tsvector('norwegian', coalesce(number, '') || ' ' || title || ' ' || place || ' ' || "
    "property_text || ' ' || type_text || ' ' || firm_name || ' ' || client_text || ' ' || "
    "contact_name || ' ' || answers_text)"
)
_SEARCH_COLUMNS = (
    "coalesce(number, '') || ' ' || coalesce(substr(number, 9), '') || ' ' || title || ' ' || "
    "place || ' ' || property_text || ' ' || firm_name || ' ' || firm_orgnr || ' ' || "
    "client_text || ' ' || contact_name"
)
SEARCH_TEXT = f"plain_text({_SEARCH_COLUMNS})"
"""SQL for the search text in lower case without accents.

This service defines the SQL functions `plain_text` and `pieces_of`.
"""
PIECES = (
    f"pieces_of({_SEARCH_COLUMNS} || ' ' || coalesce(ltrim(substr(number, 9), '0'), '') || ' ' || "
    "type_text || ' ' || answers_text)"
)
FOUND_BY = ("search", "pieces", "utility", "firm_id", "updated_at")
"""Columns in the full-text index: a case's words, its utility and firm, and the 180-day period of
its last change (decision 43).
"""
METER_INDEXES = {"old_meter_number": "ix_case_old_meter", "new_meter_number": "ix_case_new_meter"}
"""The roles that are indexed by `meter_key`, an SQL function that normalises the number."""
PAPER_APPEAL = text("lifecycle = 'appeal' AND channel IN ('paper', 'email', 'in_person')")

INDEXES = (
    *(
        Index(
            name,
            *("utility", text(f"meter_key(form ->> {field_of(role)})"), "submitted_at"),
            postgresql_where=text(f"submitted_at IS NOT NULL AND form ? {field_of(role)}"),
        )
        for role, name in METER_INDEXES.items()
    ),
    Index("ix_case_firm_updated", "utility", "firm_id", "updated_at", "id"),
    Index("ix_case_firm_due", "utility", "firm_id", "due_order", "id"),
    Index("ix_case_firm_sent", "utility", "firm_id", "sent_order", "id"),
    Index(
        "ix_case_firm_ball",
        *("utility", "firm_id", "ball", "due_order", "id"),
        postgresql_where=text("ball <> 'nobody'"),
    ),
    Index(
        "ix_case_tasks",
        *("utility", "firm_id", "due_order", "id"),
        postgresql_where=MAY_HAVE_TASK,
    ),
    Index(
        "ix_case_firm_asked",
        *("utility", "firm_id"),
        postgresql_where=text("firm_asked_at IS NOT NULL"),
    ),
    Index("ix_case_fitter", "utility", "firm_id", text(FITTER_KEY), "updated_at", "id"),
    Index("ix_case_draft_age", "updated_at", postgresql_where=text("status = 'draft'")),
    Index("ix_case_firm_type", "utility", "firm_id", "type", "updated_at", "id"),
    Index("ix_case_firm_status", "utility", "firm_id", "status", "updated_at", "id"),
    *(
        Index(f"ix_case_queue_{name}", "utility", column, "id", postgresql_where=SUBMITTED)
        for name, column in (
            ("updated", "updated_at"),
            ("deadline", text(QUEUE_DUE)),
            ("sent", "sent_order"),
        )
    ),
    *(
        Index(f"ix_case_queue_{name}", "utility", *columns, "id", postgresql_where=SUBMITTED)
        for name, columns in (
            ("status", ("status", "updated_at")),
            ("type", ("type", "updated_at")),
            ("mine_deadline", ("caseworker_id", text(QUEUE_DUE))),
            ("turn_deadline", ("ball", text(QUEUE_DUE))),
            ("turn", ("ball", "updated_at")),
        )
    ),
    Index(
        "ix_case_interim",
        "interim_due_at",
        postgresql_where=text("interim_due_at IS NOT NULL"),
    ),
    Index("ix_case_lapses", "lapses_at", postgresql_where=text("lapses_at IS NOT NULL")),
    Index("ix_case_parties", "parties", postgresql_using="gin"),
    Index("ix_case_contact", "contact_id"),
    Index("ix_case_caseworker", "caseworker_id"),
    Index(
        "ix_case_queue_free_deadline",
        "utility",
        text(QUEUE_DUE),
        "id",
        postgresql_where=text("submitted_at IS NOT NULL AND caseworker_id IS NULL"),
    ),
    Index(
        "ix_case_queue_urgent_deadline",
        "utility",
        text(QUEUE_DUE),
        "id",
        postgresql_where=text("submitted_at IS NOT NULL AND urgent"),
    ),
    Index(
        "ix_case_queue_counts",
        *("utility", "ball", "status", "caseworker_id", "zone"),
        postgresql_where=text("submitted_at IS NOT NULL AND ball <> 'nobody'"),
    ),
    Index(
        "ix_case_proposer",
        *("utility", text(PROPOSER_ID)),
        postgresql_where=text("status = 'awaiting_approval'"),
    ),
    Index(
        "ix_case_position",
        *("utility", text(PLACED_LAT), text(PLACED_LON)),
        postgresql_where=UNFINISHED,
    ),
    Index(
        "ix_case_start",
        *("utility", text(PLANNED_START)),
        postgresql_where=TO_BE_BUILT,
    ),
    *(
        Index(
            f"ix_case_extent_{name}", text(EXTENT), postgresql_using="gist", postgresql_where=where
        )
        for name, where in (
            ("unfinished", UNFINISHED),
            ("completed", text("completed_on IS NOT NULL")),
        )
    ),
    Index("ix_case_chase", "chase_at", postgresql_where=TO_BE_BUILT),
    Index("ix_case_owing", "due_at", postgresql_where=OWING),
    Index("ix_case_repairs", "utility", "status", postgresql_where=text("lifecycle = 'repair'")),
    Index("ix_case_deemed_grants", "utility", postgresql_where=text("deemed_at IS NOT NULL")),
    Index("ix_case_paper_appeals", "utility", postgresql_where=PAPER_APPEAL),
    Index("ix_case_without_firm", "utility", "firm_orgnr", postgresql_where=text("firm_id = ''")),
    Index("ix_case_found", text(f"found_by({', '.join(FOUND_BY)})"), postgresql_using="gin"),
    Index(
        "ix_case_search_text",
        "search_text",
        postgresql_using="gin",
        postgresql_ops={"search_text": "gin_trgm_ops"},
    ),
)
