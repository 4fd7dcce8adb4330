"""Uploads the files of a posted one-page form."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from pathlib import PurePath
from typing import Any

from fastapi import Request
from starlette.datastructures import UploadFile

from gateway.platform.problem import FieldProblem, Problem
from gateway.platform.rpc import RemoteRefusal
from gateway.platform.session import Caller
from gateway.ui.case_type import fields_of
from gateway.ui.forms import PostedForm, problem_for
from gateway.ui.uploads import upload_file
from services.cases.contract.types.catalogue import CaseTypeView, FieldView


async def upload_all(
    request: Request,
    caller: Caller,
    case_id: str,
    case_type: CaseTypeView,
    *,
    form: PostedForm,
    values: dict[str, Any],
) -> Problem | None:
    """Upload the files and add their ids to `values`. Safe to repeat with the same key.

    A refused file does not stop the others; the last refusal is returned. Raises CallFailed if a
    retry may succeed.
    """
    problem = None
    for at, (view, file) in enumerate(_posted(form, case_type)):
        own = replace(caller, key=f"{caller.key}.{at}")
        try:
            document = await upload_file(request, own, file, case_id=case_id, kind=view.kind)
        except RemoteRefusal as refusal:
            if refusal.code == "CaseUnknown" or refusal.kind in ("unavailable", "too_many"):
                raise
            found = problem_for(caller, refusal)
            text = f"{file.filename}: {found.title} {found.detail}".strip()
            problem = replace(found, errors=[FieldProblem(view.name, found.code, text)])
        else:
            values[view.name] = [*(values[view.name] or []), document.document_id]
    return problem


def _posted(form: PostedForm, case_type: CaseTypeView) -> Iterator[tuple[FieldView, UploadFile]]:
    """Yield each file with its attachment field. A scanned photo is named after what it shows.

    The inputs are named `<attachment>.files`, or `<attachment>.files.<scanned field>`.
    """
    fields, scans = fields_of(case_type), case_type.quick.scan if case_type.quick else {}
    for name in form.names():
        into, _, scanned = name.partition(".files")
        if into not in fields or fields[into].type != "attachment":
            continue
        for file in form.files(name):
            if scan := scans.get(scanned.removeprefix(".")):
                file.filename = scan.title["nb"] + PurePath(file.filename or "").suffix
            yield fields[into], file
