"""Which files of the final documentation describe the work as built."""

from __future__ import annotations

from typing import Literal

from services.cases.contract.types.as_built import PHOTO_KIND, SURVEY_KIND
from services.cases.contract.types.completion import Checklist, ChecklistItem
from services.chassis.messages.as_built import AsBuiltFile
from services.chassis.messages.photos import Taken

_ROLES: dict[str, Literal["survey", "photo"]] = {SURVEY_KIND: "survey", PHOTO_KIND: "photo"}


def list_files(checklist: Checklist, *, only_approved: bool) -> list[AsBuiltFile]:
    """Return the current files of the survey and photo items."""
    return [
        AsBuiltFile(
            document_id=document_id,
            item=item.item,
            role=_ROLES[item.kind],
            taken=_taken(item, document_id),
        )
        for item in checklist.items
        if item.kind in _ROLES and (item.status == "approved" or not only_approved)
        for document_id in item.document_ids
    ]


def has_approved_survey(checklist: Checklist) -> bool:
    """Return whether an approved item holds a survey file."""
    return any(each.role == "survey" for each in list_files(checklist, only_approved=True))


def _taken(item: ChecklistItem, document_id: str) -> Taken | None:
    found = next((each for each in item.taken if each.document_id == document_id), None)
    return Taken(**found.model_dump(exclude={"document_id"})) if found else None
