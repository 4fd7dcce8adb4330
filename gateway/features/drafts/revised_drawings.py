"""The question on a revision's summary page: which of the approved drawings does it replace?"""

from __future__ import annotations

import asyncio
from dataclasses import dataclass

from gateway.features.cases.case_page_data import documents_by_id
from gateway.platform.session import Caller
from gateway.ui.forms import PostedForm
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.types.case import CaseView


@dataclass(frozen=True)
class Question:
    options: list[tuple[str, str, str]]
    """The id, label and file name of each approved drawing."""
    chosen: list[str]


async def load(caller: Caller, case: CaseView) -> Question | None:
    """Return the question for a draft that revises a case with drawings."""
    if case.effect != "amends" or case.follows is None:
        return None
    main, files = await asyncio.gather(
        caller.call(GetCase(case_id=case.follows.case_id)),
        documents_by_id(caller, case.follows.case_id),
    )
    names = {name: each.filename for name, each in files.items()}
    options = [
        (each.first_version, each.label[caller.language], names.get(each.document_id, ""))
        for each in main.drawings
    ]
    alike = [x.first_version for x in main.drawings if x.kind in {y.kind for y in case.drawings}]
    chosen = alike if case.replaces_drawings is None else case.replaces_drawings
    return Question(options, chosen) if options else None


def read(form: PostedForm) -> dict[str, list[str]]:
    """Return the answer as a field of `SubmitCase`, if the page had the question."""
    return {"replaces_drawings": form.all("replaces_drawings")} if "revises" in form.data else {}
