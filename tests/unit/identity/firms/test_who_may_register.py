"""Organisation number validation, and detection of national identity numbers."""

from __future__ import annotations

import pytest
from pydantic import TypeAdapter, ValidationError

from services.identity.contract.errors import PrivatePerson
from services.identity.contract.types.registration import FirmNumber
from services.identity.firms.rules import ensure_not_private_person

NUMBER: TypeAdapter[str] = TypeAdapter(FirmNumber)


@pytest.mark.parametrize("typed", ["311153056", "311 153 056", "NO 311153056 MVA"])
def test_organisation_number_is_accepted_in_common_formats(typed: str) -> None:
    assert NUMBER.validate_python(typed) == "311153056"


@pytest.mark.parametrize("typed", ["01017012345", "010170 12345", "41017012345"])
def test_eleven_digits_are_a_private_persons(typed: str) -> None:
    with pytest.raises(PrivatePerson) as refused:
        ensure_not_private_person(NUMBER.validate_python(typed))
    assert refused.value.facts == {}


@pytest.mark.parametrize("typed", ["311153057", "12345", "rørlegger", "000000000"])
def test_other_input_is_a_field_error(typed: str) -> None:
    with pytest.raises(ValidationError) as refused:
        NUMBER.validate_python(typed)
    assert [each["type"] for each in refused.value.errors()] == ["orgnr_invalid"]
