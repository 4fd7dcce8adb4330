"""Password strength rules."""

from __future__ import annotations

import pytest

from services.identity.catalogue.common_passwords import is_common, words
from services.identity.contract.errors import WeakPassword
from services.identity.login.rules.passwords import validate_password

PERSONAL = ("Nora Nordvik", "nora.nordvik@firma.example")


def why(password: str) -> str:
    with pytest.raises(WeakPassword) as refused:
        validate_password(password, personal=PERSONAL, common=is_common)
    return str(refused.value.facts["why"])


@pytest.mark.parametrize(
    "password",
    [
        "vann-og-avlop-2026",
        "en rød traktor i åkeren",
        "tx-Kv99wq!Lp",
        "correct horse battery",
        "kx7fxk77fk",
        "ø" * 9 + "abcd",
    ],
)
def test_long_uncommon_password_needs_no_composition_rules(password: str) -> None:
    validate_password(password, personal=PERSONAL, common=is_common)


def test_nine_characters_are_too_few_and_ten_enough() -> None:
    assert why("kx7fjq2mv") == "short"
    validate_password("kx7fjq2mvb", personal=PERSONAL, common=is_common)


def test_more_than_128_characters_are_too_many() -> None:
    validate_password("kx7fjq2mvb" * 12 + "kx7fjq2m", personal=PERSONAL, common=is_common)
    assert why("kx7fjq2mvb" * 13) == "long"


@pytest.mark.parametrize(
    "password",
    [
        "passord123",
        "Passord123!",
        "P@ssw0rd2026",
        "hemmelig1234",
        "Sommer2026!!",
        "sommervinter",
        "passordpassord",
        "hemmelighemmelighemmelig",
        "1234567890",
        "0987654321",
        "qwertyuiop",
        "asdfghjkl1",
        "1q2w3e4r5t",
        "sdfghj7890",
        "abababababab",
        "aaaaaaaaaaaa",
        "Rørlegger2026",
        "rorlegger1234",
        "entreprenorportalen",
    ],
)
def test_common_passwords_are_rejected(password: str) -> None:
    assert why(password) == "common"


@pytest.mark.parametrize(
    "password", ["nordvik-7fjq2m", "xq NORA 82 kmd", "nora.nordvik@firma.example"]
)
def test_ones_own_name_and_address_are_personal(password: str) -> None:
    assert why(password) == "personal"


def test_common_password_list_is_normalised() -> None:
    assert len(words()) > 400
    assert all(word == word.lower() for word in words())
    assert not any(word.startswith("#") for word in words())
