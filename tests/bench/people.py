"""Logged-in demo users for HTTP benchmarks."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from deploy.local.description import Description
from gateway.settings import Portal
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.visitor import Visitor

IGNORED = ("Idempotency-Key",)


@dataclass(frozen=True)
class Person:
    """A logged-in user's request headers and `/me` response."""

    headers: dict[str, str]
    me: dict[str, Any]


def logged_in(
    testbed: Description,
    portal: Portal,
    firm_person: tuple[str, str] = FIRM_ADMIN,
    role: str = "caseworker",
) -> Person:
    """Log in as a firm user (by default its administrator) or as staff with the role."""
    email, mobile = firm_person if portal == "contractor" else STAFF[role]
    with Visitor(testbed, portal, compares=False) as visitor:
        visitor.log_in_anew(email, mobile)
        headers = {n: v for n, v in visitor.headers().items() if n not in IGNORED}
        return Person(headers, visitor.get("/me"))
