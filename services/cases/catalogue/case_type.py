"""A published case type: its definition and everything made from it."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator
from datetime import datetime
from functools import cache, cached_property
from pathlib import Path
from typing import Any

import yaml
from pydantic import BaseModel, ValidationError

from services.cases.catalogue import checks
from services.cases.catalogue.answers import form_model
from services.cases.catalogue.definition import CaseTypeDefinition
from services.cases.catalogue.durations import with_time
from services.cases.catalogue.faults import CatalogueInvalid, from_validation_error
from services.cases.catalogue.form_check import EMPTY, Values, find_problems, holds, visible
from services.cases.catalogue.problem_codes import field_errors
from services.cases.catalogue.schema import json_schema
from services.cases.catalogue.unfinished import as_typed, can_be_typed
from services.cases.contract.errors import InvalidForm
from services.cases.contract.types.catalogue import CaseTypeSummary, CaseTypeView, FieldView
from services.cases.contract.types.enums import FieldType
from services.cases.contract.types.forms import FieldProblem
from services.cases.contract.types.map import Corner
from services.cases.contract.types.parties import ClientView
from services.chassis.norway import Property

_FREE_TEXT: frozenset[FieldType] = frozenset({"text", "long_text", "email", "mobile", "orgnr"})


class CaseType:
    """One version of a type. Compiled once and shared: nothing in it changes."""

    def __init__(self, source: dict[str, Any], *, published: bool = False) -> None:
        """Raises CatalogueInvalid when the source makes no sense.

        One that was published satisfied the checks of its time; those of today are not asked.
        """
        name = str(source.get("code"))
        try:
            self.definition = CaseTypeDefinition.model_validate(source)
        except ValidationError as problem:
            raise CatalogueInvalid(name, from_validation_error(problem, source)) from None
        wrong = [] if published else checks.faults(self.definition, source)
        if wrong:
            raise CatalogueInvalid(name, wrong)
        # Without defaults, so that a word added to the format changes no published fingerprint.
        self.source: dict[str, Any] = self.definition.model_dump(
            mode="json", by_alias=True, exclude_defaults=True
        )
        self.fields: dict[str, FieldView] = {f.name: f for f in self.definition.fields()}

    @cached_property
    def fingerprint(self) -> str:
        """SHA-256 of the content: a version is published once."""
        written = json.dumps(self.source, sort_keys=True, ensure_ascii=False)
        return hashlib.sha256(written.encode()).hexdigest()

    @cached_property
    def _form(self) -> type[BaseModel]:
        return form_model(self.definition)

    @cached_property
    def property_field(self) -> str:
        """The field that holds the case's properties; empty for a type that asks for none."""
        return self._first_of("properties")

    @cached_property
    def case_field(self) -> str:
        """The field that names the case this one follows; empty for a type that follows none."""
        return self._first_of("case")

    @cached_property
    def attachment_fields(self) -> list[str]:
        """The names of the fields that hold files."""
        return [name for name, field in self.fields.items() if field.type == "attachment"]

    def _first_of(self, kind: FieldType) -> str:
        return next((name for name, field in self.fields.items() if field.type == kind), "")

    def normalise(self, values: Values) -> Values:
        """The values as they are stored; None removes one. Raises InvalidForm naming the fields."""
        try:
            form = self._form.model_validate(values)
        except ValidationError as problem:
            raise InvalidForm(errors=field_errors(problem)) from None
        dumped = form.model_dump(mode="json", include=set(values))
        answered = {name: self._answered(name, value) for name, value in dumped.items()}
        return {name: None if value in EMPTY else value for name, value in answered.items()}

    def read_draft(self, values: Values) -> tuple[Values, Values]:
        """The answers as they are stored, and as it was typed what is none yet.

        Raises InvalidForm for what nobody can have typed.
        """
        try:
            return self.normalise(values), {}
        except InvalidForm as refusal:
            errors = refusal.errors
        wrong = {error.field.partition(".")[0] for error in errors}
        known = wrong & self.fields.keys()
        typed = {name for name in known if can_be_typed(self.fields[name].type, values[name])}
        if refused := [each for each in errors if each.field.partition(".")[0] not in typed]:
            raise InvalidForm(errors=refused)
        answers = {name: value for name, value in values.items() if name not in typed}
        return self.normalise(answers), {name: values[name] for name in values if name in typed}

    def outdated_as_typed(self, stored: Values) -> Values:
        """Convert stored answers that fail a newer rule to text, which `read_draft` retains."""
        try:
            self.normalise(stored)
        except InvalidForm as refusal:
            wrong = {error.field.partition(".")[0] for error in refusal.errors}
            return {
                name: as_typed(each) if name in wrong else each for name, each in stored.items()
            }
        return stored

    def _answered(self, name: str, value: Any) -> Any:
        """The value, without what was not answered in the rows of a repeating group."""
        if self.fields[name].type != "rows" or not value:
            return value
        return [{key: part for key, part in row.items() if part not in EMPTY} for row in value]

    def visible(self, values: Values) -> Values:
        """The values without those of hidden fields."""
        return visible(self.fields.values(), values)

    def find_problems(self, values: Values, unfinished: Values | None = None) -> list[FieldProblem]:
        """What the form lacks, where its answers do not fit each other, and why what was typed in a
        field is no answer.
        """
        shown, typed = self.visible(values), unfinished or {}
        missing = find_problems(self.definition, shown)
        return [
            *self._unfinished_problems(typed, shown),
            *(each for each in missing if each.field not in typed),
        ]

    def _unfinished_problems(self, typed: Values, shown: Values) -> Iterator[FieldProblem]:
        asked = {
            name: value
            for name, value in typed.items()
            if holds(self.fields[name].shown_when, shown)
        }
        try:
            self.normalise(asked)
        except InvalidForm as refusal:
            for error in refusal.errors:
                step = self.definition.step_of(error.field.partition(".")[0])
                yield FieldProblem(field=error.field, code=error.code, step=step, facts=error.facts)

    def is_urgent(self, values: Values) -> bool:
        """Every case of the type is, or the answers say so (`blocks/urgency.yaml`)."""
        return self.definition.urgent or self.visible(values).get("is_urgent") is True

    def attachments(self, values: Values) -> dict[str, FieldView]:
        """Document id -> the field it is attached to."""
        return {
            document_id: field
            for field in self.fields.values()
            if field.type == "attachment"
            for document_id in values.get(field.name) or []
        }

    def properties(self, values: Values) -> list[Property]:
        """The properties answered so far."""
        return [Property.model_validate(place) for place in values.get(self.property_field) or []]

    def drawings(self, values: Values) -> Iterator[tuple[FieldView, list[Corner]]]:
        """Each line and area drawn in the form, with the field it is in."""
        for name, value in self.visible(values).items():
            if self.fields[name].type in {"line", "area"}:
                for shape in value:
                    yield self.fields[name], [Corner.model_validate(corner) for corner in shape]

    def free_text(self, values: Values) -> str:
        """What somebody wrote in their own words, also in rows: for search."""
        written: list[str] = []
        for name, value in values.items():
            kind = self.fields[name].type if name in self.fields else ""
            if kind in _FREE_TEXT:
                written.append(str(value))
            elif kind == "rows":
                free = [each.name for each in self.fields[name].columns if each.type in _FREE_TEXT]
                written += [str(row[each]) for row in value or [] for each in free if each in row]
        return " ".join(written)

    def client(self, values: Values) -> ClientView | None:
        """Whom the case is for; None for a type that asks for nobody, and before there is a name.

        It follows from the answers alone, so that an answer to a deficiency letter corrects it too.
        """
        source = next((each for each in _clients() if each["name"] in self.fields), None)
        if source is None:
            return None
        shown = self.visible(values)
        answers = {part: shown.get(field) for part, field in source.items() if part != "kind"}
        given = {part: value for part, value in answers.items() if value}
        kind = source["kind"]
        if kind not in {"business", "person"}:  # it is an answer as well
            kind = shown.get(kind, "person")
        return ClientView.model_validate({"kind": kind, **given}) if "name" in given else None

    def step_of(self, target: str, values: Values) -> str:
        """The form step of a field, or of the field a document is attached to; empty for others."""
        field = self.attachments(values).get(target)
        return self.definition.step_of(field.name if field else target)

    def summary(self, at: datetime, utility_opens_at: datetime | None = None) -> CaseTypeSummary:
        """For the catalogue, open or not at the instant; nothing opens before its utility."""
        return CaseTypeSummary(**self._summary(at, utility_opens_at))

    def view(self, at: datetime, utility_opens_at: datetime | None = None) -> CaseTypeView:
        """With its form."""
        own = set(CaseTypeView.model_fields) - set(CaseTypeSummary.model_fields) - {"json_schema"}
        return CaseTypeView(
            **self._summary(at, utility_opens_at),
            **{name: getattr(self.definition, name) for name in own},
            json_schema=json_schema(self.definition),
        )

    def _summary(self, at: datetime, utility_opens_at: datetime | None) -> dict[str, Any]:
        named = set(CaseTypeSummary.model_fields) - {"open", "how_long", "opens_at"}
        opens_at = _later(self.definition.opens_at, utility_opens_at)
        return {
            **{name: getattr(self.definition, name) for name in named},
            "how_long": with_time(self.definition.how_long, self.definition.deadline),
            "opens_at": opens_at,
            "open": self.definition.is_open(at) and (opens_at is None or opens_at <= at),
        }


def _later(one: datetime | None, other: datetime | None) -> datetime | None:
    """The later instant; None says nothing."""
    return max((each for each in (one, other) if each is not None), default=None)


@cache
def _clients() -> list[dict[str, str]]:
    """Which fields say whom a case is for: clients.yaml."""
    file = Path(__file__).with_name("clients.yaml")
    read: list[dict[str, str]] = yaml.safe_load(file.read_text(encoding="utf-8"))
    return read
