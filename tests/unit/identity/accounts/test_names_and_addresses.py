"""Validation of names and e-mail addresses that could be abused in a mail's headers or body."""

from __future__ import annotations

import pytest
from pydantic import TypeAdapter, ValidationError

from services.chassis.messages import Email
from services.identity.contract.types.enums import Name

ADDRESS: TypeAdapter[str] = TypeAdapter(Email)
NAME: TypeAdapter[str] = TypeAdapter(Name)


@pytest.mark.parametrize(
    "address",
    [
        "kari@muffe.example",
        "kari.o'hara+sak@post.muffe.example",
        "ase@rørlegger.example",
        "a_b-c@muffe.example",
    ],
)
def test_valid_address_is_accepted(address: str) -> None:
    assert ADDRESS.validate_python(address) == address


@pytest.mark.parametrize(
    "address",
    [
        "x<offer@muffe.example",
        "offer@muffe.example>",
        "(x)offer@muffe.example",
        '"x"offer@muffe.example',
        "offer@muffe.example,x.example",
        "offer@muffe.example;x.example",
        "a,offer@muffe.example",
        "off\\er@muffe.example",
        "to@tre@muffe.example",
        "offer @muffe.example",
        "offer@muffe",
    ],
)
def test_alternative_syntaxes_for_one_mailbox_are_rejected(address: str) -> None:
    with pytest.raises(ValidationError) as refused:
        ADDRESS.validate_python(address)
    assert refused.value.errors()[0]["type"] == "string_pattern_mismatch"


@pytest.mark.parametrize(
    "address",
    [
        "offer\x7f@muffe.example",
        "off\u200ber@muffe.example",
        "offer@muffe.\u202eexample",
        "offer@muffe\0.example",
        "offer@\uff4duffe.example",
    ],
)
def test_other_spellings_of_a_mailbox_are_normalised(address: str) -> None:
    assert ADDRESS.validate_python(address) == "offer@muffe.example"


@pytest.mark.parametrize(
    "name",
    [
        "Berg & Sønn A.S",
        "Nr. 1 Rør",
        "Nr.1 Rør",
        "St. Olavs",
        "St.Olavs Rør AS",
        "O.B.Wiik",
        "Hansen m.fl.",
        "Kari c/o Nordmann",
        "A/S Rør",
        "Ola «Muffe» Rør",
    ],
)
def test_valid_name_is_accepted(name: str) -> None:
    assert NAME.validate_python(name) == name


@pytest.mark.parametrize(
    "name",
    [
        "Vinn på https://x.test",
        "Gå til www.x.test",
        "WWW.X.NO",
        "Fjordby kommune: bekreft kontoen din på fjordby-id.no/bekreft",
        "Rør.no AS",
        "Bekreft på fjordby-id.example/bekreft",
        "fjordby-id.Shop",
        "fjordby\uff0ecom",
        "Skriv til hjelp@fjordby-id.net",
    ],
)
def test_link_is_rejected_as_a_name(name: str) -> None:
    with pytest.raises(ValidationError) as refused:
        NAME.validate_python(name)
    assert refused.value.errors()[0]["type"] == "name_link"
