"""Folder ids, which take the place of a case id for documents that belong to no case."""

from __future__ import annotations

_FIRM = "firm:"
_INCIDENT = "A-"
"""The prefix of an incident's reference number."""
ISSUE = "F-"
"""The prefix of the reference number of a problem report about the portal."""
_PUBLIC = "public:"


def firm_folder(firm_id: str, utility: str) -> str:
    return f"{_FIRM}{firm_id}@{utility}"


def is_firm_folder(case_id: str) -> bool:
    return case_id.startswith(_FIRM)


def firm_of(folder: str) -> str:
    """Return the id of the firm that owns a firm folder."""
    return folder.removeprefix(_FIRM).partition("@")[0]


def is_incident(case_id: str) -> bool:
    """Return whether the id is an incident reference, under which the incident's photos are
    stored.
    """
    return case_id.startswith(_INCIDENT)


def is_issue(case_id: str) -> bool:
    """Return whether the id is a problem report's reference, under which its images are stored."""
    return case_id.startswith(ISSUE)


def public_folder(utility: str) -> str:
    """Return the id of the folder for a utility's public images and attachments."""
    return f"{_PUBLIC}{utility}"


def is_public_folder(case_id: str) -> bool:
    """Return whether the id denotes a utility's folder of public files, published or not."""
    return case_id.startswith(_PUBLIC)


def is_case(case_id: str) -> bool:
    """Return whether the id denotes a real case rather than a folder."""
    without = (is_firm_folder, is_incident, is_issue, is_public_folder)
    return not any(is_one(case_id) for is_one in without)
