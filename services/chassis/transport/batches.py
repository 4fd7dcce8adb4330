"""Serving of a batch of queries (`messages/batch.py`)."""

from __future__ import annotations

from dataclasses import replace
from functools import cache
from typing import Any

from pydantic import ValidationError

from services.chassis.messages.batch import Batch, BatchedQuery
from services.chassis.transport.calls import NO_SUCH_OPERATION, Call
from services.chassis.transport.entrypoints import OperationEntrypoint
from services.chassis.transport.specs import OperationSpec, declared
from services.chassis.transport.unit_of_work import invalid, refused


def expose_batch() -> Any:
    """Expose the service's queries for use in batches. Assign the result to `batch`.

    Each query is authorised and served exactly like a single call, in its own transaction.
    """

    def batch(service: Any, call: Call) -> str:
        try:
            queries = Batch.model_validate_json(call.body).queries
        except ValidationError as problem:
            return refused(invalid(problem))
        return "\n".join(_serve(service, call, query) for query in queries)

    return OperationEntrypoint.decorator()(batch)


def _serve(service: Any, batch: Call, query: BatchedQuery) -> str:
    spec = _queries(service.__class__).get(query.operation)
    if spec is None:
        return NO_SUCH_OPERATION
    call = replace(batch, method=spec.name, body=query.body.encode(), traceparent=query.traceparent)
    reply: str = service.unit_of_work.serve(spec, call)
    return reply


@cache
def _queries(service: type) -> dict[str, OperationSpec]:
    specs = declared(service, OperationSpec)
    return {spec.name: spec for spec in specs if not spec.request.mutates}
