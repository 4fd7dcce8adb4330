"""The documentation items that hold as-built data, and the path of its package."""

from __future__ import annotations

SURVEY_KIND, PHOTO_KIND = "INNMALING", "FOTO"
"""The attachment types of the documentation items that hold surveys and photos."""


def package_path(case_id: str) -> str:
    """Return the path of a case's as-built package, which is the same on both portals."""
    return f"/api/v1/cases/{case_id}/as-built.zip"
