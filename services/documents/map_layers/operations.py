"""The operation that reads a map layer's file in the sandbox."""

from __future__ import annotations

import json
from functools import partial
from typing import Any, BinaryIO, get_args

from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.objects import NoSuchObject
from services.documents.contract.operations.map_layers import (
    LayerFault,
    LayerReading,
    ReadLayerFile,
    layer_keys,
)
from services.documents.inspection.concurrency import parsing_slot
from services.documents.inspection.isolation import CHUNK, InspectionFailed, copy_isolated
from services.documents.store.files import objects, staging_file

MAX_RESULT_BYTES = 256 * 1024 * 1024
DEADLINE_SECONDS = 180.0


def read_layer_file(request: ReadLayerFile, work: Work) -> LayerReading:
    """Read a stored file and store its objects. Raises InvalidRequest, Busy."""
    del work
    source, target = layer_keys(request.transfer_id)
    with parsing_slot(), staging_file() as file, staging_file() as result:
        try:
            file.writelines(objects().get(source))
            file.flush()
            about = {"layer": request.kind}
            copy_isolated(about, file, result, MAX_RESULT_BYTES, DEADLINE_SECONDS)
        except NoSuchObject:
            raise InvalidRequest(errors=[FieldError(field="file", code="missing")]) from None
        except InspectionFailed:
            raise _refusal("too_large") from None
        reading = _outcome(result)
        result.seek(0)
        objects().put(target, iter(partial(result.read, CHUNK), b""))
    return reading


def _outcome(result: BinaryIO) -> LayerReading:
    """Return the first line of a complete reply. A child that exceeds a limit leaves none."""
    result.seek(max(0, result.tell() - 2))
    is_complete = result.read() == b"\n\n"
    result.seek(0)
    outcome: Any = json.loads(result.readline(CHUNK)) if is_complete else {"fault": "too_large"}
    if outcome.get("fault") in get_args(LayerFault):
        raise _refusal(outcome["fault"], **outcome.get("facts", {}))
    return LayerReading.model_validate(outcome)


def _refusal(fault: LayerFault, **facts: Any) -> InvalidRequest:
    return InvalidRequest(errors=[FieldError(field="file", code=f"layer_{fault}", facts=facts)])
