"""The table of each utility's own wording of messages."""

from __future__ import annotations

from services.chassis.db.wording import WordingRow
from services.notify.directory.base import Base


class MessageWording(WordingRow, Base):
    """One version of a message's wording in one language."""
