"""Find text and date fields of pydantic models that accept user input without validation."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date, datetime
from types import UnionType
from typing import Annotated, Any, Literal, Union, get_args, get_origin

from pydantic import AwareDatetime, BaseModel
from pydantic.fields import FieldInfo

from services.chassis.messages import Lines, Markdown, OneLine
from services.chassis.norway import Day, Mobile, Orgnr, Phone, PossibleYear, ShownPhone
from services.chassis.norway import ShownPhoneIfAny as OptionalPhone

_PARSED = (Mobile, Orgnr, Phone, ShownPhone, OptionalPhone)
_NORMALISERS = [OneLine, Lines, Markdown, *(rule for each in _PARSED for rule in get_args(each))]
_YEAR_RULES = [PossibleYear, *get_args(Day)]


def unnormalised_text(models: Iterable[type[BaseModel]]) -> set[str]:
    """Return `Model.field` for each string that has neither a normaliser nor a pattern."""
    return {
        field
        for model in models
        for field, leaf, rules in _leaves("", model, [])
        if leaf is str
        and not any(rule in _NORMALISERS or getattr(rule, "pattern", None) for rule in rules)
    }


def unbounded_dates(models: Iterable[type[BaseModel]]) -> set[str]:
    """Return `Model.field` for each date or instant that accepts any year."""
    return {
        field
        for model in models
        for field, leaf, rules in _leaves("", model, [])
        if leaf in (date, datetime, AwareDatetime)
        and not any(rule in _YEAR_RULES for rule in rules)
    }


def _leaves(field: str, kind: Any, rules: list[Any]) -> Iterator[tuple[str, Any, list[Any]]]:
    """Yield each plain type inside an annotation, with the validators that apply to it."""
    origin, arguments = get_origin(kind), get_args(kind)
    if origin is Annotated:
        nested = (
            each.metadata if isinstance(each, FieldInfo) else [each] for each in arguments[1:]
        )
        yield from _leaves(field, arguments[0], [*rules, *(one for each in nested for one in each)])
    elif origin is not None and origin is not Literal:
        for argument in arguments:
            yield from _leaves(field, argument, rules if origin in (Union, UnionType) else [])
    elif isinstance(kind, type) and issubclass(kind, BaseModel):
        kind.model_rebuild()
        for name, info in kind.model_fields.items():
            owner = next(
                base for base in kind.__mro__ if name in vars(base).get("__annotations__", ())
            )
            yield from _leaves(f"{owner.__name__}.{name}", info.annotation, info.metadata)
    else:
        yield field, kind, rules
