"""The checks of Enhetsregisteret and the address API, against the sandbox."""

from __future__ import annotations

import pytest

from tests.unit.doctor.support import doctor
from tests.unit.sandbox.outside import Sandbox

GATEWAY = {"ENVIRONMENT": "sandbox"}
REGISTERS = pytest.mark.parametrize(
    ("name", "setting", "path"),
    [
        ("firm_register", "REGISTRY_URL", "/enhetsregisteret/api"),
        ("addresses", "ADDRESSES_URL", "/adresser/v1"),
    ],
)


@pytest.fixture(scope="module")
def sandbox():
    sandbox = Sandbox()
    yield sandbox
    sandbox.close()


@REGISTERS
def test_a_working_register_passes(sandbox, name, setting, path):
    assert doctor(name, {setting: sandbox.url + path, **GATEWAY}) == ("ok", "")


@REGISTERS
def test_a_wrong_url_is_named(sandbox, name, setting, path):
    state, advice = doctor(name, {setting: f"{sandbox.url}{path}/v0", **GATEWAY})
    assert state == "failed"
    assert f"(HTTP 404). Correct {setting}" in advice
