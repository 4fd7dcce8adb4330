"""The form of a case whose applicant is a person, as staff type it in."""

from __future__ import annotations

from typing import Any

from services.cases.catalogue.case_type import CaseType
from services.cases.contract.errors import InvalidForm
from services.cases.contract.types.parties import ClientView
from services.chassis.messages import FieldError

CLIENT_NAME, CLIENT_ADDRESS = "owner_name", "owner_address"


def as_client(case_type: CaseType, person: ClientView) -> dict[str, Any]:
    """Return the answers that name the person as the client of the work."""
    address = ", ".join(person.address.splitlines())[:200]
    answers = case_type.roles.write({CLIENT_NAME: person.name, CLIENT_ADDRESS: address})
    return {name: value for name, value in answers.items() if name in case_type.fields}


def with_client(case_type: CaseType, person: ClientView, typed: dict[str, Any]) -> dict[str, Any]:
    """Return the typed answers, with the person as the client unless they name another."""
    if case_type.roles.read(typed).get(CLIENT_NAME) not in (None, "", person.name):
        return typed
    return typed | {x: typed.get(x) or own for x, own in as_client(case_type, person).items()}


def client_answers_of(case_type: CaseType, form: dict[str, Any], person: ClientView) -> set[str]:
    """Return the answers about the client that repeat the person's details, and so follow them."""
    own = as_client(case_type, person)
    field = case_type.roles.name(CLIENT_NAME)
    is_client = form.get(field) == own.get(field)
    return {name for name, value in own.items() if is_client and form.get(name) == value}


def with_answers(
    case_type: CaseType, form: dict[str, Any], typed: dict[str, Any]
) -> dict[str, Any]:
    """Return the form with the typed answers. Only the property is required. Raises InvalidForm."""
    answers = case_type.normalise(typed)
    given = {name: answers[name] for name in answers if name not in case_type.attachment_fields}
    form = {name: value for name, value in (form | given).items() if value is not None}
    place = case_type.fields.get(case_type.property_field)
    if place and place.required and place.name not in form:
        raise InvalidForm(errors=[FieldError(field=place.name, code="required")])
    return case_type.visible(form)
