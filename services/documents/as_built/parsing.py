"""Run the comparison and the conversion of stored survey files in the sandbox.

The files are parsed again, because a document's stored shapes have no attributes and end at the
map's vertex limit.
"""

from __future__ import annotations

import json
import shutil
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import lru_cache
from typing import Any, BinaryIO

from pydantic import ValidationError

from services.chassis.messages import Busy
from services.chassis.messages.as_built import Permit
from services.chassis.objects import content_key
from services.documents.catalogue import kinds
from services.documents.contract.as_built import ConvertedSurvey, SurveyComparison
from services.documents.contract.surveys import is_survey
from services.documents.inspection.concurrency import parsing_slot
from services.documents.inspection.isolation import InspectionFailed, copy_isolated
from services.documents.inspection.whole import cut_to_content
from services.documents.model import Document
from services.documents.store.files import objects, staging_file
from services.documents.surveys.comparison import compare
from services.documents.surveys.placed import PlacedSurvey
from services.documents.surveys.survey import MAX_BYTES

MAX_RESULT_BYTES = 512 * 1024 * 1024
MAX_COMPARISON_BYTES = 1024 * 1024
MAX_SUMMARY_BYTES = 1024


def compare_files(
    permit: Permit, rows: Mapping[str, Document | None], system: int
) -> SurveyComparison:
    """Compare the files, by document id; None is a file that the caller may not read.

    Raises Busy.
    """
    files = [{"document_id": name, **_describe(row)} for name, row in rows.items()]
    job = {"files": files, "permit": permit.model_dump(mode="json"), "system": system}
    return _compare(json.dumps(job, separators=(",", ":")))


@lru_cache(maxsize=256)
def _compare(written_job: str) -> SurveyComparison:
    """Run a comparison. The job names the files' checksums, so a cached result is never stale."""
    job = json.loads(written_job)
    if any("problem" not in each for each in job["files"]):
        with _result_of(job, MAX_COMPARISON_BYTES) as result:
            if result:
                return SurveyComparison.model_validate_json(result.read())
    unread = {
        each["document_id"]: PlacedSurvey(problem=each.get("problem", "unreadable"))
        for each in job["files"]
    }
    return SurveyComparison.model_validate(compare(job["permit"], unread))


def convert(
    row: Document,
    system: int,
    properties: dict[str, Any],
    out: BinaryIO,
    separator: bytes,
    *,
    target: int | None,
) -> ConvertedSurvey:
    """Append `separator` and the file's features to `out`, if it has any. Raises Busy."""
    about = {"document_id": row.id, **_describe(row)}
    if "problem" in about:
        return ConvertedSurvey(problem=about["problem"])
    job = {"files": [about], "properties": properties, "system": system, "target": target}
    with _result_of(job, MAX_RESULT_BYTES) as result:
        if result is None:
            return ConvertedSurvey(problem="unreadable")
        try:
            summary = ConvertedSurvey.model_validate_json(result.readline(MAX_SUMMARY_BYTES))
        except ValidationError:
            return ConvertedSurvey(problem="unreadable")
        if summary.objects:
            out.write(separator)
            shutil.copyfileobj(result, out)
        return summary


def _describe(row: Document | None) -> dict[str, Any]:
    """Return what the sandbox needs to parse a file, or the problem that prevents it."""
    if row is None or row.state != "accepted":
        return {"problem": "pending" if row and row.state == "quarantined" else "unavailable"}
    if not is_survey(row.filename):
        return {"problem": "format"}
    if row.size > MAX_BYTES:
        return {"problem": "unreadable"}
    # A file without a coordinate system keeps the one that was assumed when it arrived.
    assumed = (row.survey or {}).get("checked_in")
    return {
        "sha256": row.sha256,
        "size": row.size,
        "format": kinds.format_of(row.filename),
        "system": int(assumed.removeprefix("EPSG:")) if assumed else None,
    }


@contextmanager
def _result_of(job: dict[str, Any], max_bytes: int) -> Iterator[BinaryIO | None]:
    """Yield the job's output, or None if the files were too much for the sandbox."""
    with parsing_slot(), staging_file() as file, staging_file() as result:
        # The job goes in the file, because a long route does not fit in a sandbox request.
        file.write(json.dumps(job).encode() + b"\n")
        for each in job["files"]:
            if "problem" not in each:
                file.writelines(objects().get(content_key(each["sha256"])))
        size = file.tell()
        file.flush()
        try:
            copy_isolated({"as_built": size}, file, result, max_bytes)
        except InspectionFailed:
            raise Busy(retry_after=3) from None
        yield result if cut_to_content(result) else None
