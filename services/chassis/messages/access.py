"""Who may send a request, declared on its class: `access = firm("firm_admin") | staff()`.

The chassis enforces the declaration, and the gateway derives its route checks and the OpenAPI
description from it. Rules about one object, such as whose case it is, belong in the operation.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Literal

from services.chassis.messages.refusal import RoleMissing, ScopeMissing

if TYPE_CHECKING:
    from services.chassis.messages.wire import Actor, Audience

StepUpLevel = Literal["any_factor", "own_factor"]
"""`own_factor` is one of the account's own second factors, and not an SSO provider's."""


@dataclass(frozen=True)
class Grant:
    """What the callers of one audience need."""

    roles: tuple[str, ...] = ()
    """One of these roles, if any are given."""
    scope: str = ""
    """The scope that an API key needs. Without one, the request is closed to keys."""
    indirect_scopes: tuple[str, ...] = ()
    """The scopes of other routes, whose handlers also send this request."""


@dataclass(frozen=True)
class AccessPolicy:
    """The audiences that may send a request. Combine policies with `|`."""

    grants: Mapping[Audience, Grant]

    def __or__(self, other: AccessPolicy) -> AccessPolicy:
        """Allow the audiences of both policies."""
        return AccessPolicy({**self.grants, **other.grants})

    @property
    def is_public(self) -> bool:
        """Whether every caller is allowed. Other grants then only give the routes their scopes."""
        return "public" in self.grants

    def ensure(self, actor: Actor) -> None:
        """Raise RoleMissing or ScopeMissing unless the actor is allowed."""
        if self.is_public:
            return
        grant = self.grants.get(actor.audience)
        if grant is None:
            raise RoleMissing
        employer = actor.firm_id if actor.audience == "contractor" else actor.utility
        if grant.roles and not (employer and actor.has(*grant.roles)):
            raise RoleMissing(needs=list(grant.roles))
        scopes = (grant.scope, *grant.indirect_scopes)
        if actor.scopes is not None and actor.scopes.isdisjoint(scopes):
            raise ScopeMissing(needs=grant.scope)


PUBLIC = AccessPolicy({"public": Grant()})
SYSTEM = AccessPolicy({"system": Grant()})
"""The installation's own commands, such as the one that loads demo data."""


def firm(*roles: str, scope: str = "", indirect_scopes: tuple[str, ...] = ()) -> AccessPolicy:
    """Allow a firm's users, and its API keys that have the scope."""
    return AccessPolicy({"contractor": Grant(roles, scope, indirect_scopes)})


def staff(*roles: str, scope: str = "", indirect_scopes: tuple[str, ...] = ()) -> AccessPolicy:
    """Allow the utility's staff, and its API keys that have the scope."""
    return AccessPolicy({"operator": Grant(roles, scope, indirect_scopes)})
