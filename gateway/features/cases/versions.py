"""The page that lists a case's submissions and what each one changed."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass
from typing import Any

from fastapi import Request, Response

from gateway.features.cases.case_page_data import documents_by_id
from gateway.platform.session import Caller
from gateway.ui.case_type import fields_of, type_of
from gateway.ui.form_answers import Answered, answer_of
from gateway.ui.page import page
from services.cases.contract.operations.deficiencies import GetSubmissions
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.types.catalogue import CaseTypeView
from services.cases.contract.types.deficiencies import SubmissionView
from services.documents.contract.types import DocumentView


@dataclass(frozen=True)
class Change:
    """A field's old and new answer. None means unanswered."""

    before: Answered | None
    now: Answered | None


@dataclass(frozen=True)
class Version:
    """A submission and its changes, prepared for display."""

    said: SubmissionView
    changes: list[Change]


async def versions_page(request: Request, caller: Caller, case_id: str) -> Response:
    """Render a case's submissions, newest first, in either portal."""
    case = await caller.call(GetCase(case_id=case_id))
    case_type, submissions, documents = await asyncio.gather(
        type_of(caller, case),
        caller.call(GetSubmissions(case_id=case_id)),
        documents_by_id(caller, case_id),
    )
    return await page(
        request,
        caller,
        "shared/versions.html",
        case=case,
        fields=fields_of(case_type),
        by_id=documents,
        versions=[_version(case_type, each, documents) for each in reversed(submissions.items)],
    )


def _version(
    case_type: CaseTypeView, content: SubmissionView, documents: dict[str, DocumentView]
) -> Version:
    fields = fields_of(case_type)

    def shown(name: str, value: Any) -> Answered | None:
        known = name in fields and value is not None
        return answer_of(fields[name], value, documents) if known else None

    changes = [
        Change(shown(each.field, each.before), shown(each.field, each.after))
        for each in content.changes
    ]
    return Version(content, changes)
