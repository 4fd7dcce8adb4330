"""Release notes («Nytt i portalen»), and which of them are unread in a browser."""

from __future__ import annotations

from datetime import date, timedelta
from functools import lru_cache
from pathlib import Path

import yaml
from fastapi import Request
from pydantic import BaseModel, ConfigDict, Field

from gateway.platform.session import cookies
from services.chassis import clock

FOLDER = Path(__file__).with_name("release_notes")
UNREAD_PERIOD = timedelta(days=30)
"""How long a release counts as unread in a browser that has no release cookie."""


class InLanguages(BaseModel):
    """A text in bokmål, nynorsk and English."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    nb: str = Field(min_length=1)
    nn: str = Field(min_length=1)
    en: str = Field(min_length=1)


class Release(BaseModel):
    """The notes of one release, loaded from a YAML file named after the version."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    version: str
    day: date
    title: InLanguages
    """A short headline for the release."""
    text: InLanguages
    """The release notes, in Markdown."""


@lru_cache(maxsize=1)
def releases() -> tuple[Release, ...]:
    """Return all releases, newest first."""
    files = FOLDER.glob("*.yaml")
    found = [
        Release(version=each.stem, **yaml.safe_load(each.read_text("utf-8"))) for each in files
    ]
    return tuple(sorted(found, key=lambda each: each.day, reverse=True))


def unread_releases(request: Request) -> list[Release]:
    """Return the releases that are newer than the last one read in this browser."""
    read = request.cookies.get(cookies.RELEASE, "")
    last = next((each.day for each in releases() if each.version == read), None)
    since = last or clock.today() - UNREAD_PERIOD
    return [each for each in releases() if each.day > since]
