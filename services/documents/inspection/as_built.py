"""The sandboxed jobs that read whole survey files: comparison, and conversion to GeoJSON."""

from __future__ import annotations

import gc
import json
from typing import Any, BinaryIO

from services.documents.surveys import features
from services.documents.surveys.comparison import compare
from services.documents.surveys.placed import PlacedSurvey, place

BYTES_PER_SECOND = 512 * 1024
"""A job gets one extra CPU second per this many bytes of survey."""
MAX_CPU_SECONDS = 45


def extra_cpu_seconds(size: int) -> int:
    """Return the CPU time that a job gets for this many bytes of input."""
    return min(size // BYTES_PER_SECOND, MAX_CPU_SECONDS)


def run(file: BinaryIO, out: BinaryIO) -> None:
    """Read a job from the first line of `file`, then its survey files, and write the result.

    With a `permit`, the result is the comparison. Otherwise it is one line with a summary of the
    only file, followed by its features with commas between them.
    """
    gc.disable()  # safe: parsing creates no reference cycles, and this process ends soon
    job = json.loads(file.readline())
    surveys = {each["document_id"]: _read(file, each, job["system"]) for each in job["files"]}
    if "permit" in job:
        out.write(json.dumps(compare(job["permit"], surveys)).encode())
        return
    (survey,) = surveys.values()
    out.write(json.dumps(features.summary_of(survey)).encode() + b"\n")
    for index, each in enumerate(survey.objects):
        feature = features.feature_of(each, survey, job["properties"], job.get("target"))
        out.write(b",\n" * bool(index) + json.dumps(feature, ensure_ascii=False).encode())


def _read(file: BinaryIO, about: dict[str, Any], system: int) -> PlacedSurvey:
    if "problem" in about:
        return PlacedSurvey(problem=about["problem"])
    return place(file.read(about["size"]), about["format"], about["system"] or system)
