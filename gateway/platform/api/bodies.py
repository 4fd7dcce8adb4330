"""Build a service request from an HTTP request's body, path parameters and caller.

The body's schema is the contract's request model minus the fields that the gateway fills in, so the
OpenAPI description and the validation both follow from the contract.
"""

from __future__ import annotations

import inspect
from collections.abc import Callable, Mapping
from functools import cache
from typing import Annotated, Any

from fastapi import Body, Depends, Path, Query, Request
from fastapi.exceptions import RequestValidationError
from pydantic import BaseModel, ValidationError, create_model

from gateway.platform.api.json_types import STRICT_JSON
from gateway.platform.session import Caller
from services.chassis.messages import Message

Filled = Mapping[str, Callable[[Caller], Any]]
OWN_UTILITY: Filled = {"utility": lambda caller: caller.utility}
PathId = Annotated[str, Path(max_length=100)]
UtilityQuery = Annotated[
    str | None,
    Query(max_length=40, description="Utility code; defaults to the portal's own utility"),
]


def _validate(request_type: type[BaseModel], values: Mapping[str, Any]) -> BaseModel:
    """Validate the complete request, including path parameters, against the contract model.

    Raises RequestValidationError, as FastAPI does for an invalid body.
    """
    try:
        return request_type.model_validate(values)
    except ValidationError as problem:
        raise RequestValidationError(
            [
                {**error, "loc": ("path", *error["loc"])}
                for error in problem.errors(include_url=False, include_input=False)
            ]
        ) from None


@cache
def body_model(request_type: type[BaseModel], without: frozenset[str]) -> type[BaseModel]:
    """Derive the model of an HTTP body from a contract request, omitting the `without` fields."""
    fields: dict[str, Any] = {
        name: (field.annotation, field)
        for name, field in request_type.model_fields.items()
        if name not in without
    }
    return create_model(
        _name_of(request_type, without), __base__=Message, __doc__=request_type.__doc__, **fields
    )


_SCHEMA_NAMES: dict[str, frozenset[str]] = {}


def _name_of(request_type: type[BaseModel], without: frozenset[str]) -> str:
    """Return a unique schema name, since one contract request can yield several body models."""
    name = f"{request_type.__name__}Body"
    if _SCHEMA_NAMES.setdefault(name, without) == without:
        return name
    left_out = "".join(field.title().replace("_", "") for field in sorted(without))
    return f"{name}Without{left_out}" if left_out else f"Whole{name}"


def from_body(request_type: type[BaseModel], *path: str, fill: Filled | None = None) -> Any:
    """Return a FastAPI dependency that builds a contract request from the HTTP request.

    `path` names the fields taken from the URL path, and `fill` maps fields to functions of the
    caller. The body is optional if it has no required field.
    """
    filled = dict(fill or {})
    model = body_model(request_type, frozenset((*path, *filled)))
    optional = not any(field.is_required() for field in model.model_fields.values())

    async def build(http: Request, **given: Any) -> BaseModel:  # async, to avoid a worker thread
        body: BaseModel | None = given.pop("body", None)
        values = body.model_dump(exclude_unset=True) if body is not None else {}
        caller: Caller = http.scope["caller"][1]
        values |= given | {name: value(caller) for name, value in filled.items()}
        return _validate(request_type, values)

    keyword = inspect.Parameter.KEYWORD_ONLY
    parameters = [
        inspect.Parameter("http", inspect.Parameter.POSITIONAL_OR_KEYWORD, annotation=Request),
        *(inspect.Parameter(name, keyword, annotation=PathId) for name in path),
    ]
    if model.model_fields:
        parameters.append(
            inspect.Parameter(
                "body",
                keyword,
                annotation=Annotated[model | None if optional else model, STRICT_JSON, Body()],
                default=None if optional else inspect.Parameter.empty,
            )
        )
    build.__signature__ = inspect.Signature(parameters)  # type: ignore[attr-defined] # FastAPI
    return Depends(build)
