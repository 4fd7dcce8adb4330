"""The portal's own mailbox, held in memory: replies wait here until the portal fetches them."""

from dataclasses import dataclass, field

from . import clock


@dataclass(eq=False)
class StoredMail:
    """A mail with its IMAP flags."""

    uid: int
    content: bytes
    flags: set[str] = field(default_factory=set)

    @property
    def is_flagged(self) -> bool:
        """Whether the IMAP Flagged flag is set; the portal sets it on mail that it sets aside."""
        return "\\Flagged" in self.flags


class PortalMailbox:
    """The portal's inbox, oldest first. `validity` changes when a restart resets the UIDs."""

    def __init__(self) -> None:
        self.mails: list[StoredMail] = []
        self.validity = int(clock.now().timestamp())
        self.next_uid = 1

    def deliver(self, content: bytes) -> StoredMail:
        """Store the bytes unchanged."""
        self.mails.append(StoredMail(self.next_uid, content))
        self.next_uid += 1
        return self.mails[-1]
