"""Forged service tokens are refused, and are accepted once the relevant check is removed."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from services.chassis.tokens import TokenRefused, TokenVerifier
from tests.support.forgeries import FORGERIES, REMOVALS, STAFF, Mint, new_key, public_half

BELIEVABLE = [name for name, forgery in FORGERIES.items() if forgery.removed]


@pytest.fixture
def mint(tmp_path: Path) -> Mint:
    """Provide a token factory with two valid keys."""
    keys = [new_key("one"), new_key("two")]
    public = tmp_path / "public.json"
    public.write_text(json.dumps({"keys": [public_half(key) for key in keys]}))
    return Mint(keys, public)


def test_unmodified_token_is_valid(mint: Mint) -> None:
    """A control: if valid tokens were rejected too, the forgery tests would prove nothing."""
    assert TokenVerifier(str(mint.public)).verify(mint.right()) == STAFF


def test_there_are_over_40_distinct_forgeries(mint: Mint) -> None:
    assert len({forgery.make(mint) for forgery in FORGERIES.values()}) == len(FORGERIES) > 40


@pytest.mark.parametrize("name", FORGERIES)
def test_forgery_is_refused(mint: Mint, name: str) -> None:
    with pytest.raises(TokenRefused):
        TokenVerifier(str(mint.public)).verify(FORGERIES[name].make(mint))


@pytest.mark.parametrize("name", BELIEVABLE)
def test_forgery_passes_without_its_checks(
    mint: Mint, name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    token = FORGERIES[name].make(mint)
    for check in FORGERIES[name].removed:
        place, instead = REMOVALS[check]
        monkeypatch.setattr(f"services.chassis.tokens.{place}", instead(mint))
    assert TokenVerifier(str(mint.public)).verify(token).name == "Siri"


@pytest.mark.parametrize("name", BELIEVABLE)
def test_each_listed_check_stops_the_forgery_alone(
    mint: Mint, name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    token = FORGERIES[name].make(mint)
    for kept in FORGERIES[name].removed:
        with monkeypatch.context() as patch:
            for check in FORGERIES[name].removed:
                if check != kept:
                    place, instead = REMOVALS[check]
                    patch.setattr(f"services.chassis.tokens.{place}", instead(mint))
            with pytest.raises(TokenRefused):
                TokenVerifier(str(mint.public)).verify(token)
