"""Professions and qualification types, loaded from YAML so that adding one needs no code."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from functools import lru_cache
from pathlib import Path
from typing import Any

import yaml

from services.chassis.messages import FieldError, InvalidRequest
from services.identity.contract.types.trades import (
    ListedProfession,
    Profession,
    QualificationType,
    Titles,
    Trades,
)

HERE = Path(__file__).parent


@lru_cache(maxsize=1)
def trades() -> Trades:
    """Load professions and qualification types in file order. An invalid file prevents startup."""
    return Trades(
        professions=[
            ListedProfession(code=code, title=title) for code, title in _read("professions").items()
        ],
        qualifications=[
            QualificationType(code=code, **fields)
            for code, fields in _read("qualifications").items()
        ],
    )


def offered(chosen: Collection[str], held: Iterable[str] = ()) -> set[str]:
    """Return the profession codes that a firm may select at a utility.

    `chosen` is the utility's selection, where empty means all. Professions in `held`, which the
    firm already has, remain available.
    """
    every = {profession.code for profession in trades().professions}
    return every & {*chosen, *held} if chosen else every


def ensure_professions(codes: Iterable[str], among: Collection[str] | None = None) -> list[str]:
    """Validate profession codes and return them sorted, without duplicates.

    Raises InvalidRequest for a code not in `among`, which defaults to the whole catalogue.
    """
    if set(codes) - set(offered([]) if among is None else among):
        raise InvalidRequest(errors=[FieldError(field="professions", code="literal_error")])
    return sorted(set(codes))


def with_titles(codes: Iterable[str]) -> list[Profession]:
    """Return the professions for these codes. An unknown code is used as its own title."""
    known = {profession.code: profession for profession in trades().professions}
    return [known.get(code, Profession(code=code, title=_untitled(code))) for code in codes]


def qualification_type(code: str) -> QualificationType | None:
    """Return the qualification type with this code, or None."""
    found = (kind for kind in trades().qualifications if kind.code == code)
    return next(found, None)


def title_of(code: str) -> Titles:
    """Return a qualification type's titles. An unknown code is used as its own title."""
    kind = qualification_type(code)
    return kind.title if kind else _untitled(code)


def _untitled(code: str) -> Titles:
    return {"nb": code, "nn": code, "en": code}


def _read(name: str) -> dict[str, Any]:
    read: dict[str, Any] = yaml.safe_load((HERE / f"{name}.yaml").read_text(encoding="utf-8"))
    return read
