"""The import of a layer's file: documents reads it, and cases stores its objects in batches."""

from __future__ import annotations

import tempfile
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import IO

from anyio import to_thread
from fastapi import Request

from gateway.platform.session import Caller
from gateway.platform.state import gateway_of
from gateway.ui.forms import read_form, validate
from services.cases.contract.operations.map_layers import (
    AddLayerObjects,
    FinishLayerImport,
    StartLayerImport,
)
from services.cases.contract.types.map_layers import MapLayerView
from services.chassis.ids import new_id
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.objects import ObjectStore, StoreFailed
from services.documents.contract.operations.map_layers import ReadLayerFile, layer_keys

_CHUNK = 256 * 1024


async def import_posted_file(request: Request, caller: Caller) -> MapLayerView:
    """Import the posted file. Until the last step, maps show the layer as it was.

    Each attempt is a new import, so it has its own idempotency keys. Raises InvalidRequest,
    CallFailed, StoreFailed.
    """
    form, caller = await read_form(request), replace(caller, key=new_id())
    terms = form.texts("layer_id", "name", "kind")
    start = validate(StartLayerImport, terms)
    file = next(iter(form.files("file")), None)
    if file is None or not file.size:
        raise InvalidRequest(errors=[FieldError(field="file", code="layer_no_file")])
    import_id = (await caller.call(start, step="start")).import_id
    objects, (source, target) = gateway_of(request).objects, layer_keys(import_id)
    try:
        await to_thread.run_sync(objects.put, source, iter(partial(file.file.read, _CHUNK), b""))
        reading = await caller.call(ReadLayerFile(transfer_id=import_id, kind=start.kind))
        with tempfile.TemporaryFile() as lines:
            await to_thread.run_sync(lines.writelines, objects.get(target))
            lines.seek(0)
            lines.readline()
            while batch := await to_thread.run_sync(_next_batch, lines, import_id):
                await caller.call(batch, step=str(lines.tell()))
    finally:
        await to_thread.run_sync(_delete, objects, source, target)
    found = {"filename": (file.filename or "")[-255:], "skipped": reading.skipped}
    values = {**terms, **found, "import_id": import_id, "seen": form.text("seen")}
    return await caller.call(validate(FinishLayerImport, values), step="finish")


def _next_batch(lines: IO[bytes], import_id: str) -> AddLayerObjects | None:
    line = lines.readline().strip()
    body = b'{"import_id":"%s","objects":%s}' % (import_id.encode(), line)
    return AddLayerObjects.model_validate_json(body) if line else None


def _delete(objects: ObjectStore, *keys: str) -> None:
    for key in keys:
        with suppress(StoreFailed):  # the documents service deletes it later
            objects.delete(key)
