"""Registers staff members in the cases service's copy of the identity service's people."""

from __future__ import annotations

from services.chassis.messages import Actor
from services.identity.contract.events.people import PersonChanged
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import BERGEN


def hire(driver: Driver, name: str, role: str = "caseworker", utility: str = BERGEN) -> Actor:
    """Register a staff member and return their actor."""
    person_id = f"{name}-{role}"
    driver.consume(
        PersonChanged(
            person_id=person_id,
            revision=1,
            name=name,
            email="",
            mobile=None,
            language="nb",
            firm_ids=[],
            staff_of=[utility],
            staff_roles=[role],
        )
    )
    roles = frozenset({role})
    return Actor(audience="operator", user_id=person_id, name=name, utility=utility, roles=roles)
