"""The gateway's translation catalogue, loaded once."""

from __future__ import annotations

from functools import lru_cache

from gateway.platform.resources import resource_folders
from services.chassis.i18n import Catalogue

LANGUAGE_NAMES = {"nb": "Bokmål", "nn": "Nynorsk", "en": "English"}
"""The name of each language in that language, for headings in previews."""


@lru_cache(maxsize=1)
def texts() -> Catalogue:
    """Return the translation catalogue for all three languages."""
    return Catalogue.load(resource_folders("locales"))
