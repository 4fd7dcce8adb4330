"""Role checks shared by notify's features."""

from __future__ import annotations

from services.chassis.messages import Actor
from services.notify.contract.roles import NOTICE_AUTHORS


def is_editor(actor: Actor, utility: str) -> bool:
    return actor.audience == "operator" and actor.has("editor") and actor.utility == utility


def may_write_notices(actor: Actor, utility: str) -> bool:
    return actor.audience == "operator" and actor.has(*NOTICE_AUTHORS) and actor.utility == utility
