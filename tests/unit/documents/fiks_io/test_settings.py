"""Validation of the Fiks IO settings. No test here opens a connection."""

from __future__ import annotations

import pytest
from pydantic import ValidationError

from deploy.local.processes import FIKS_IO
from deploy.sandbox.fiks.certificates import KeyPair
from services.documents.archive.fiks_io import from_settings, keys
from services.documents.archive.fiks_io.settings import FiksIoSettings
from tests.support.fiks import as_setting
from tests.unit.documents.fiks_io.conftest import Setenv


def test_deployments_pass_every_setting() -> None:
    assert {name.upper() for name in FiksIoSettings.model_fields} == {*FIKS_IO, "STAGING_DIR"}


def test_an_account_can_have_two_keys(setenv: Setenv) -> None:
    assert len(keys.private_keys(FiksIoSettings().fiks_io_private_key.get_secret_value())) == 2


def test_no_address_or_credential_has_a_default(setenv: Setenv) -> None:
    for name in FIKS_IO:
        setenv(name, "")

    with pytest.raises(ValidationError) as raised:
        from_settings()

    missing = {
        str(error["loc"][0]).upper() for error in raised.value.errors() if "be set" in error["msg"]
    }
    assert set(FIKS_IO) - missing == {"MASKINPORTEN_KEY_ID", "FIKS_IO_CA"}


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("MASKINPORTEN_URL", "http://127.0.0.1/"),
        ("MASKINPORTEN_URL", "https://127.0.0.1/token"),
        ("FIKS_IO_API_URL", "http://127.0.0.1"),
        ("FIKS_IO_AMQP_URL", "amqp://127.0.0.1"),
        ("FIKS_IO_AMQP_URL", "amqps://user:secret@127.0.0.1"),
        ("FIKS_IO_ACCOUNT_ID", "arkivet"),
        ("FIKS_IO_INTEGRATION_PASSWORD", "two\nlines"),
        ("FIKS_IO_PRIVATE_KEY", "-----BEGIN PRIVATE KEY-----\\nhemmelig"),
        ("MASKINPORTEN_CERTIFICATE", "sertifikat.p12"),
    ],
)
def test_an_invalid_setting_is_named_but_not_quoted(setenv: Setenv, name: str, value: str) -> None:
    setenv(name, value)

    with pytest.raises(ValidationError, match=name.lower()) as raised:
        from_settings()

    assert value not in str(raised.value)


def test_the_key_must_belong_to_the_certificate(setenv: Setenv, theirs: KeyPair) -> None:
    setenv("MASKINPORTEN_PRIVATE_KEY", as_setting(theirs.key_file))

    with pytest.raises(ValidationError, match="is not the key of the first certificate"):
        from_settings()
