"""URLs of portal pages."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from services.notify.settings import addresses


def contractor(path: str = "/") -> str:
    """Return the URL of a page in the contractor portal."""
    return addresses().public_url.rstrip("/") + path


def operator(path: str = "/") -> str:
    """Return the URL of a page in the operator portal."""
    return addresses().operator_url.rstrip("/") + path


def incident(reference: str) -> str:
    """Return the URL of an incident in the operator portal."""
    return operator(f"/hendelser/{reference}")


def at_utility(values: Mapping[str, str], portals: Sequence[str]) -> dict[str, str]:
    """Rewrite links in `values` to the utility's own portal URLs, if it has any."""
    moved = dict(values)
    for ours, theirs in zip((contractor(""), operator("")), portals, strict=True):
        if theirs:
            moved = {name: _move(value, ours, theirs) for name, value in moved.items()}
    return moved


def _move(value: str, ours: str, theirs: str) -> str:
    return theirs + value.removeprefix(ours) if value.startswith(f"{ours}/") else value
