"""Fills in a case type's form from `forms.yaml`."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, timedelta
from functools import cache
from random import Random
from typing import Any

from deploy.local.demo.history.timeline import read_content
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_types
from services.cases.catalogue.form_check import Values, condition_holds, required
from services.cases.contract.types.catalogue import FieldView
from services.chassis.messages import Actor

CONTENT = read_content("forms")
PLOT = 0.0004
"""The side of a plot, in degrees."""


@cache
def case_types() -> dict[str, CaseType]:
    """Return the built-in case types by code."""
    return {kind.definition.code: kind for kind in map(CaseType, read_types())}


@dataclass(frozen=True)
class Site:
    """A made-up property."""

    address: str
    gnr: int
    bnr: int
    lat: float
    lon: float
    owner: str

    @classmethod
    def pick(cls, dice: Random, address: str = "") -> Site:
        """Choose a house in one of the streets, or return the one at `address`."""
        street, number = dice.choice(CONTENT["streets"]), dice.randint(1, 48)
        if address:
            name, _, house = address.rpartition(" ")
            street = next(each for each in CONTENT["streets"] if each["name"] == name)
            number = int(house)
        return cls(
            address=f"{street['name']} {number}",
            gnr=street["gnr"],
            bnr=street["first_bnr"] + number,
            lat=round(street["lat"] + PLOT * (number % 2), 6),
            lon=round(street["lon"] + PLOT * number / 2, 6),
            owner=f"{dice.choice(CONTENT['given_names'])} {dice.choice(CONTENT['surnames'])}",
        )


@dataclass(frozen=True)
class Form:
    """The form of one case. `variant` is an entry under `types` in `forms.yaml`."""

    kind: CaseType
    variant: dict[str, Any]
    site: Site
    applicant: Actor

    @property
    def title(self) -> str:
        """The case's title."""
        return f"{self.variant['title']}, {self.site.address}"

    def values(self, today: date, upload: Callable[[str, str], str] | None) -> Values:
        """Answer every required question, and the optional ones that the variant answers.

        `upload(kind, label)` returns a document id; without it the attachments are left out.
        """
        answers = {**CONTENT["defaults"], **self.variant}
        values: Values = {}
        for field in self.kind.fields.values():
            shown = self.kind.visible(values)
            chosen = field.name in self.variant or field.name in CONTENT["always"]
            wanted = chosen and condition_holds(field.shown_when, shown)
            if not (wanted or required(field, shown)):
                continue
            if field.type == "attachment":
                if upload:
                    values[field.name] = [upload(field.kind, field.label["nb"])]
            elif field.name in answers:
                values[field.name] = self._resolve(answers[field.name], today)
            else:
                values[field.name] = self._default(field)
        return values

    def _resolve(self, answer: Any, today: date) -> Any:
        match answer:
            case {"days": int(days)}:
                return (today + timedelta(days=days)).isoformat()
            case dict():
                return {name: self._resolve(each, today) for name, each in answer.items()}
            case list():
                return [self._resolve(each, today) for each in answer]
            case str():
                return answer.format(site=self.site, applicant=self.applicant)
        return answer

    def _default(self, field: FieldView) -> Any:
        site = self.site
        match field.type:
            case "properties":
                place = {"address": site.address, "lat": site.lat, "lon": site.lon}
                return [{"kommunenr": "4601", "gnr": site.gnr, "bnr": site.bnr, **place}]
            case "area":
                corners = ((0, 0), (0, 2 * PLOT), (PLOT, 2 * PLOT), (PLOT, 0))
                return [[{"lat": site.lat + up, "lon": site.lon + east} for up, east in corners]]
            case "yes_no":
                return False
            case "choice":
                return field.choices[0].value
            case "choices":
                return [field.choices[0].value]
        raise KeyError(f"forms.yaml has no answer to {self.kind.definition.code} {field.name}")
