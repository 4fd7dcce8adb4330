"""A compiled case type: its definition, with form validation and derived views."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator
from copy import deepcopy
from datetime import datetime
from functools import cache, cached_property
from pathlib import Path
from typing import Any

import yaml
from pydantic import BaseModel, ValidationError

from services.cases.catalogue import checks, checks_of_approval, checks_of_quick_form, roles
from services.cases.catalogue.answers import form_model
from services.cases.catalogue.definition import CaseTypeDefinition
from services.cases.catalogue.fallback import with_fallback
from services.cases.catalogue.faults import CatalogueInvalid, from_validation_error
from services.cases.catalogue.form_check import (
    EMPTY,
    Values,
    condition_holds,
    find_problems,
    visible,
)
from services.cases.catalogue.problem_codes import field_errors
from services.cases.catalogue.schema import json_schema
from services.cases.catalogue.unfinished import as_typed, can_be_typed
from services.cases.contract.errors import InvalidForm
from services.cases.contract.types.catalogue import CaseTypeSummary, CaseTypeView, FieldView
from services.cases.contract.types.enums import FieldType, Texts
from services.cases.contract.types.forms import FieldProblem
from services.cases.contract.types.map import Corner
from services.cases.contract.types.parties import ClientView
from services.cases.domain.deadlines import DeadlineRule
from services.chassis.i18n import Language
from services.chassis.norway import Property

WEEKS: dict[Language, tuple[str, str]] = {
    "nb": ("uke", "uker"),
    "nn": ("veke", "veker"),
    "en": ("week", "weeks"),
}
WORKING_DAYS: dict[Language, tuple[str, str]] = {
    "nb": ("arbeidsdag", "arbeidsdager"),
    "nn": ("arbeidsdag", "arbeidsdagar"),
    "en": ("working day", "working days"),
}
_FREE_TEXT: frozenset[FieldType] = frozenset({"text", "long_text", "email", "mobile", "orgnr"})


def with_time(words: Texts, deadline: DeadlineRule) -> Texts:
    """Replace `{time}` in each translation with the period, such as `3 uker` or `10
    arbeidsdager`.
    """
    return {
        language: text.replace("{time}", _time(deadline, language))
        for language, text in words.items()
    }


def _time(deadline: DeadlineRule, language: Language) -> str:
    """Format the deadline's period with the singular or plural unit."""
    names = WEEKS if deadline.weeks else WORKING_DAYS
    number = deadline.weeks or deadline.working_days or 0
    return f"{number} {names[language][number != 1]}"


class CaseType:
    """One version of a case type. Immutable, so it is compiled once and shared."""

    def __init__(self, source: dict[str, Any], *, published: bool = False) -> None:
        """Compile a case type, raising CatalogueInvalid if `source` is invalid.

        A `published` version skips the semantic checks: it passed those in force when it was
        published.
        """
        name = str(source.get("code"))
        try:
            self.definition = CaseTypeDefinition.model_validate(source)
        except ValidationError as problem:
            raise CatalogueInvalid(name, from_validation_error(problem, source)) from None
        wrong = [] if published else checks.faults(self.definition, source)
        if not published and not wrong:  # these can only be checked against a valid form
            wrong = checks_of_quick_form.faults(self.definition, source)
            wrong += checks_of_approval.faults(self.definition, source)
        if wrong:
            raise CatalogueInvalid(name, wrong)
        # Exclude defaults, so that a new key in the format does not change published fingerprints.
        self.source: dict[str, Any] = self.definition.model_dump(
            mode="json", by_alias=True, exclude_defaults=True
        )
        # `source` retains the gaps, so that the editor can list them; readers get every language.
        complete, assigned = (
            deepcopy(with_fallback(self.source)),
            roles.assign([*self.definition.fields()]),
        )
        for field in (each for step in complete["steps"] for each in step["fields"]):
            field["role"] = assigned.get(field["name"], "")
        self.definition = CaseTypeDefinition.model_validate(complete)
        self.fields: dict[str, FieldView] = {f.name: f for f in self.definition.fields()}
        self.roles = roles.of_fields([*self.fields.values()])

    def field(self, role: str) -> FieldView | None:
        """Return the field that has a role."""
        return self.fields.get(self.roles.name(role))

    def answers(self, values: Values) -> Values:
        """Return the visible answers by role."""
        return self.roles.read(self.visible(values))

    @cached_property
    def fingerprint(self) -> str:
        """SHA-256 of the definition, used to detect changes to a published version."""
        written = json.dumps(self.source, sort_keys=True, ensure_ascii=False)
        return hashlib.sha256(written.encode()).hexdigest()

    @cached_property
    def _form(self) -> type[BaseModel]:
        return form_model(self.definition)

    @cached_property
    def property_field(self) -> str:
        """Name of the field that holds the case's properties; empty if the type has none."""
        return self._first_of("properties")

    @cached_property
    def case_field(self) -> str:
        """Name of the field that refers to another case; empty if the type has none."""
        return self._first_of("case")

    @cached_property
    def attachment_fields(self) -> list[str]:
        """The names of the fields that hold files."""
        return [name for name, field in self.fields.items() if field.type == "attachment"]

    @cached_property
    def map_fields(self) -> dict[str, str]:
        """The fields that the server answers from the map, each with the code of its layer."""
        return {name: field.touches for name, field in self.fields.items() if field.touches}

    def _first_of(self, kind: FieldType) -> str:
        return next((name for name, field in self.fields.items() if field.type == kind), "")

    def normalise(self, values: Values) -> Values:
        """Validate values and return them in stored form, with None for an empty answer.

        Raises InvalidForm, which lists the invalid fields.
        """
        try:
            form = self._form.model_validate(values)
        except ValidationError as problem:
            raise InvalidForm(errors=field_errors(problem)) from None
        dumped = form.model_dump(mode="json", include=set(values))
        answered = {name: self._answered(name, value) for name, value in dumped.items()}
        return {name: None if value in EMPTY else value for name, value in answered.items()}

    def read_draft(self, values: Values) -> tuple[Values, Values]:
        """Split draft input into valid answers (normalised) and unfinished input (as typed).

        Raises InvalidForm for values that the form could not have produced.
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
        """Convert stored answers that fail a newer validation rule to text, which `read_draft`
        retains as unfinished input.
        """
        try:
            self.normalise(stored)
        except InvalidForm as refusal:
            wrong = {error.field.partition(".")[0] for error in refusal.errors}
            return {
                name: as_typed(each) if name in wrong else each for name, each in stored.items()
            }
        return stored

    def _answered(self, name: str, value: Any) -> Any:
        """Remove unanswered cells from a repeating group's rows; return other values unchanged."""
        if self.fields[name].type != "rows" or not value:
            return value
        return [{key: part for key, part in row.items() if part not in EMPTY} for row in value]

    def visible(self, values: Values) -> Values:
        """Return the values of the fields that are currently shown."""
        return visible(self.fields.values(), values)

    def find_problems(self, values: Values, unfinished: Values | None = None) -> list[FieldProblem]:
        """Return a form's problems: missing answers, failed cross-field rules and invalid
        unfinished input.
        """
        shown, typed = self.visible(values), unfinished or {}
        missing = find_problems(self.definition, shown)
        return [
            *self._unfinished_problems(typed, shown),
            *(each for each in missing if each.field not in typed),
        ]

    def _unfinished_problems(self, typed: Values, shown: Values) -> Iterator[FieldProblem]:
        requested = {
            name: value
            for name, value in typed.items()
            if condition_holds(self.fields[name].shown_when, shown)
        }
        try:
            self.normalise(requested)
        except InvalidForm as refusal:
            for error in refusal.errors:
                step = self.definition.step_of(error.field.partition(".")[0])
                yield FieldProblem(field=error.field, code=error.code, step=step, facts=error.facts)

    def is_urgent(self, values: Values) -> bool:
        """Return whether the type is always urgent, or the form says so (`blocks/urgency.yaml`)."""
        return self.definition.urgent or self.answers(values).get("is_urgent") is True

    def attachments(self, values: Values) -> dict[str, FieldView]:
        """Map the id of each attached document to its form field."""
        return {
            document_id: field
            for field in self.fields.values()
            if field.type == "attachment"
            for document_id in values.get(field.name) or []
        }

    def properties(self, values: Values) -> list[Property]:
        """Return the properties entered in the form."""
        return [Property.model_validate(place) for place in values.get(self.property_field) or []]

    def drawings(self, values: Values) -> Iterator[tuple[FieldView, list[Corner]]]:
        """Yield each line and polygon drawn in the form, with its field."""
        for name, value in self.visible(values).items():
            if self.fields[name].type in {"line", "area"}:
                for shape in value:
                    yield self.fields[name], [Corner.model_validate(corner) for corner in shape]

    def text_answers(self, values: Values) -> Iterator[tuple[FieldView, str]]:
        """Yield each free-text answer with its field, including those in rows."""
        for name, value in values.items():
            field = self.fields.get(name)
            if field and field.type in _FREE_TEXT:
                yield field, str(value)
            elif field and field.type == "rows":
                free = [each for each in field.columns if each.type in _FREE_TEXT]
                for row in value or []:
                    yield from ((each, str(row[each.name])) for each in free if each.name in row)

    def free_text(self, values: Values) -> str:
        """Return the text to index: free-text answers, and the last digits of meter numbers."""
        answers = list(self.text_answers(values))
        tails = (meter_number_tail(field, value) for field, value in answers)
        return " ".join([*(value for _field, value in answers), *filter(None, tails)])

    @cached_property
    def client_name_field(self) -> str:
        """Name of the field that holds the client's name; empty if the type has none."""
        return next((field.name for x in _clients() if (field := self.field(x["name"]))), "")

    def client(self, values: Values) -> ClientView | None:
        """Return the client named in the form; None if the type has no client fields or the name is
        missing.

        The client is derived from the answers, so an answer to a deficiency letter can correct it.
        """
        source = next((each for each in _clients() if self.field(each["name"])), None)
        if source is None:
            return None
        shown = self.answers(values)
        answers = {part: shown.get(field) for part, field in source.items() if part != "kind"}
        given = {part: str(value) for part, value in answers.items() if value}
        kind = source["kind"]
        if kind not in {"business", "person"}:  # `kind` is a role
            # A utility may have added choices of its own.
            kind = "business" if shown.get(kind) == "business" else "person"
        return ClientView.model_validate({"kind": kind, **given}) if "name" in given else None

    def step_of(self, target: str, values: Values) -> str:
        """Return the form step of a field name or attached document id; empty if it is neither."""
        field = self.attachments(values).get(target)
        return self.definition.step_of(field.name if field else target)

    def summary(self, at: datetime, utility_opens_at: datetime | None = None) -> CaseTypeSummary:
        """Return the catalogue entry as of `at`.

        A type is never open before the utility's go-live.
        """
        return CaseTypeSummary(**self._summary(at, utility_opens_at))

    def view(self, at: datetime, utility_opens_at: datetime | None = None) -> CaseTypeView:
        """Return the catalogue entry together with the form and its JSON Schema."""
        own = set(CaseTypeView.model_fields) - set(CaseTypeSummary.model_fields) - {"json_schema"}
        return CaseTypeView(
            **self._summary(at, utility_opens_at),
            **{name: getattr(self.definition, name) for name in own},
            json_schema=json_schema(self.definition),
        )

    def _summary(self, at: datetime, utility_opens_at: datetime | None) -> dict[str, Any]:
        named = set(CaseTypeSummary.model_fields) - {
            "open",
            "how_long",
            "opens_at",
            "handling_time",
            "fee",
            "has_approval",
            "effect",
        }
        opens_at = _later(self.definition.opens_at, utility_opens_at)
        return {
            **{name: getattr(self.definition, name) for name in named},
            "how_long": with_time(self.definition.how_long, self.definition.deadline),
            "opens_at": opens_at,
            "has_approval": self.definition.lifecycle in ("decision", "notice"),
            "open": self.definition.is_open(at) and (opens_at is None or opens_at <= at),
        }


def meter_number_tail(field: FieldView, value: str) -> str:
    """Return the last four digits of a meter number, by which fitters know a meter.

    Empty for a field that is no meter's number.
    """
    if not field.role.endswith("meter_number"):
        return ""
    return "".join(filter(str.isdecimal, value))[-4:]


def _later(one: datetime | None, other: datetime | None) -> datetime | None:
    """Return the later of two times, ignoring None."""
    return max((each for each in (one, other) if each is not None), default=None)


@cache
def _clients() -> list[dict[str, str]]:
    """Load clients.yaml, which lists the roles that identify a case's client."""
    file = Path(__file__).with_name("clients.yaml")
    read: list[dict[str, str]] = yaml.safe_load(file.read_text(encoding="utf-8"))
    return read
