"""The user accounts of the simulated SSO provider."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import yaml

PEOPLE = Path(__file__).with_name("oidc_people.yaml")


@dataclass(frozen=True)
class Person:
    """A user account at the SSO provider."""

    sub: str
    name: str
    email: str
    says: str = ""
    groups: tuple[str, ...] = ()
    amr: tuple[str, ...] = ("pwd",)
    email_verified: bool = True
    verified_claim: str = "email_verified"
    """The claim that carries `email_verified`. Entra ID has only `xms_edov`."""
    removed: bool = False
    overage: bool = False
    """The person is in more groups than fit in a token."""
    consented: bool = True

    def claims(self) -> dict[str, Any]:
        """Return the ID token's claims. Like Entra ID and Keycloak, omit an empty group list."""
        claims: dict[str, Any] = {
            "sub": self.sub,
            "name": self.name,
            "email": self.email,
            self.verified_claim: self.email_verified,
            "amr": list(self.amr),
        }
        if self.overage:
            source = {"endpoint": f"https://graph.example/users/{self.sub}/getMemberObjects"}
            claims |= {"_claim_names": {"groups": "src1"}, "_claim_sources": {"src1": source}}
        elif self.groups:
            claims["groups"] = list(self.groups)
        return claims


def load() -> dict[str, Person]:
    """Load the accounts from `oidc_people.yaml`, keyed by `sub`."""
    rows = yaml.safe_load(PEOPLE.read_text("utf-8"))
    people = [
        Person(**{**row, "groups": tuple(row["groups"]), "amr": tuple(row["amr"])}) for row in rows
    ]
    return {person.sub: person for person in people}


@dataclass
class People:
    """The provider's accounts, loaded from the file and changeable in memory."""

    known: dict[str, Person] = field(default_factory=load)

    def present(self) -> list[Person]:
        """Return the accounts that have not been removed."""
        return [person for person in self.known.values() if not person.removed]

    def find(self, sub: str) -> Person | None:
        """Return the account with this `sub`, or None if it is unknown or removed."""
        person = self.known.get(sub)
        return person if person and not person.removed else None

    def change(self, sub: str, **changes: Any) -> Person:
        """Update an account's fields. Raises KeyError for an unknown `sub`."""
        self.known[sub] = replace(self.known[sub], **changes)
        return self.known[sub]
