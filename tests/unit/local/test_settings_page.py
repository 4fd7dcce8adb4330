"""`docs/configuration.md` describes every setting as the code defines it."""

from __future__ import annotations

import pytest
from pydantic import BaseModel
from pydantic_settings import BaseSettings

from deploy.images.site_settings import SITE_SETTINGS
from deploy.local.settings_page import PAGE, SECTIONS, UndescribedError, page, tables
from tests.architecture.checks.sources import python


class Bare(BaseSettings):
    described: int = 1
    """Has a description."""
    forgotten: int = 2


class Account(BaseModel):
    host: str = ""


class Nested(BaseSettings):
    account: Account = Account()
    """Has a description, but its key has none."""


def test_the_page_is_up_to_date() -> None:
    assert PAGE.read_text("utf-8") == page(), "run `python -m deploy.local.settings_page`"


def test_every_module_with_settings_has_a_section() -> None:
    modules = {
        source.path.removesuffix(".py").replace("/", ".")
        for source in python("services", "gateway")
        if "(BaseSettings" in source.text or "(ProcessSettings" in source.text
    }
    assert modules == set(SECTIONS)


def test_every_key_of_site_env_has_a_row() -> None:
    text = PAGE.read_text("utf-8")
    assert [name for name in SITE_SETTINGS if f"\n| `{name}` |" not in text] == []


@pytest.mark.parametrize(("model", "missing"), [(Bare, "forgotten"), (Nested, "host")])
def test_a_missing_description_is_an_error(model: type[BaseSettings], missing: str) -> None:
    with pytest.raises(UndescribedError, match=f"below: {missing}$"):
        tables({"Planted": [model]})
