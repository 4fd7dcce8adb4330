"""New e-mail addresses follow one rule; addresses stored before it still work."""

from __future__ import annotations

from typing import Any

import pytest
from pydantic import BaseModel, ValidationError

from services.cases.contract.operations.zones import SetZoneContact
from services.identity.contract.operations.invitations import InviteUser
from services.identity.contract.operations.login import BeginLogin
from services.identity.contract.operations.passwords import AskPasswordReset
from services.identity.contract.types.firms import FirmEmails, NewFirm
from services.notify.contract.types.contacts import NewContactPoint

IMPOSSIBLE = {
    "per@firma..example": "email_invalid",
    "post@firma.example.": "email_invalid",
    "per.@firma.example": "email_invalid",
    "per@-firma.example": "email_invalid",
    "bjørn@firma.example": "email_not_ascii",
    "pa\u030al@firma.example": "email_not_ascii",
}


def forms(address: str) -> list[tuple[type[BaseModel], dict[str, Any], tuple[str, ...]]]:
    firm = {"name": "Rør AS", "municipality": "Bergen", "phone": "55567815"}
    return [
        (InviteUser, {"email": address, "roles": ["reader"]}, ("email",)),
        (NewFirm, {**firm, "emails": {"post": address}}, ("emails", "post")),
        (NewContactPoint, {"purpose": "invoice", "name": "Faktura", "email": address}, ("email",)),
        (SetZoneContact, {"code": "nord", "email": address}, ("email",)),
    ]


@pytest.mark.parametrize(("address", "code"), IMPOSSIBLE.items())
def test_every_form_refuses_an_impossible_address(address: str, code: str) -> None:
    for model, values, field in forms(address):
        with pytest.raises(ValidationError) as refused:
            model.model_validate(values)
        assert [(error["loc"], error["type"]) for error in refused.value.errors()] == [
            (field, code)
        ]


def test_every_form_accepts_a_pasted_address() -> None:
    for model, values, _ in forms("\u202aPost@rør.example\u202c"):
        assert '"Post@rør.example"' in model.model_validate(values).model_dump_json()


@pytest.mark.parametrize("address", IMPOSSIBLE)
def test_a_stored_address_still_loads_and_identifies_its_account(address: str) -> None:
    account = {"email": address, "portal": "contractor", "utility": "bergen"}
    assert BeginLogin.model_validate({**account, "password": "hemmelig"}).email == address
    assert AskPasswordReset.model_validate(account).email == address
    assert FirmEmails(post=address).post == address


def test_login_normalises_a_pasted_address_but_never_the_password() -> None:
    password = "pa\u030a\u200b  sord"
    login = BeginLogin(
        email="\u202aa@firma.example\u202c", password=password, portal="operator", utility="bergen"
    )
    assert (login.email, login.password) == ("a@firma.example", password)
