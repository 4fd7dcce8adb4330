"""Translated labels for audit log tags."""

from __future__ import annotations

from gateway.platform.texts import texts
from services.chassis.i18n import Language

_KEY = "trail.did."


def key_of(tag: str) -> str:
    """Return a tag's translation key, without any event version.

    `session_opened.v1` becomes `session_opened`, and `login_refused.unknown` becomes
    `login_refused_unknown`.
    """
    name, _, rest = tag.partition(".")
    return name if not rest or (rest.startswith("v") and rest[1:].isdecimal()) else f"{name}_{rest}"


def tag_label(tag: str, language: Language) -> str:
    """Return an audit tag's label, or the tag itself if this release has no translation for it."""
    key = f"{_KEY}{key_of(tag)}"
    return texts().text(key, language) if texts().has(key, language) else tag


def choices(language: Language) -> list[tuple[str, str]]:
    """Return (tag, label) for every audit tag, sorted by label."""
    keys = [key for key in texts().keys(language) if key.startswith(_KEY)]
    named = [(key.removeprefix(_KEY), texts().text(key, language)) for key in keys]
    return sorted(named, key=lambda each: each[1].casefold())
