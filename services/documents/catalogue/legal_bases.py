"""The legal bases for shielding a document, from `legal_bases.yaml`."""

from __future__ import annotations

from functools import lru_cache
from pathlib import Path
from typing import Literal

import yaml
from pydantic import BaseModel, ConfigDict, Field, model_validator

from services.chassis.i18n.citations import ACTS, act_in_force, cite
from services.chassis.messages import FieldError, InvalidRequest

Texts = dict[Literal["nb", "nn", "en"], str]


class Basis(BaseModel):
    """A legal basis for shielding: its access restriction, act, citation and title."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    code: str = Field(pattern="^[A-Z][A-Z_]{2,39}$")
    restriction: str
    law: str = Field(pattern="^LOV-[0-9]{4}-[0-9]{2}-[0-9]{2}(-[0-9]+)?$")
    reference: str = Field(pattern="§")
    title: Texts = Field(min_length=3)
    retired: bool = False


class Bases(BaseModel):
    """The contents of `legal_bases.yaml`.

    Raises ValueError for an unknown or unused restriction, or a duplicate code.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    restrictions: dict[str, Texts]
    bases: list[Basis] = Field(min_length=1)

    @model_validator(mode="after")
    def _is_consistent(self) -> Bases:
        codes = [basis.code for basis in self.bases]
        if len(codes) != len(set(codes)):
            raise ValueError("duplicate legal basis code")
        if {basis.restriction for basis in self.bases} != self.restrictions.keys():
            raise ValueError("a restriction is undefined or unused")
        return self


def table() -> Bases:
    """Return `legal_bases.yaml`, with the citations of the forvaltningslov that is in force."""
    return _load(act_in_force())


@lru_cache(maxsize=2)
def _load(act: int) -> Bases:
    source = Path(__file__).with_name("legal_bases.yaml").read_text(encoding="utf-8")
    return Bases.model_validate(yaml.safe_load(cite(source, "nb").replace(ACTS[0], ACTS[act])))


def offered() -> list[Basis]:
    """Return the legal bases that are not retired, in file order."""
    return [basis for basis in table().bases if not basis.retired]


def restriction(code: str) -> str:
    """Return the access restriction of a legal basis, including a retired one."""
    return next(basis.restriction for basis in table().bases if basis.code == code)


def reference(code: str) -> str:
    """Return the citation of a legal basis, including a retired one."""
    return next(basis.reference for basis in table().bases if basis.code == code)


def title(code: str, language: Literal["nb", "nn", "en"]) -> str:
    """Return the title of a legal basis, including a retired one."""
    return next(basis.title[language] for basis in table().bases if basis.code == code)


def ensure_offered(code: str, field: str) -> None:
    """Raise InvalidRequest for `field` if the legal basis is unknown or retired."""
    if code not in {basis.code for basis in offered()}:
        raise InvalidRequest(errors=[FieldError(field=field, code="not_a_choice")])
