"""Who may read what, written from the documentation and without the product's code."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from typing import NamedTuple

FIRMS = ("a", "b", "c")
FIRM_OF = {"a": "a", "b": "b", "c": "c", "fitter": "a", "firm key": "a"}
READERS = (*FIRM_OF, "staff", "utility key", "public")
MARKER = re.compile(r"zq[kv]([0-9]+)x", re.IGNORECASE)
PRIVATE = "Privatsen"
"""The name of the addressee of every case that staff start."""
PERSONS = {"owner_name", "correspondent"}
PUBLIC_JOURNAL = re.compile(r"public-journal|offentlig-journal")
INTERNAL = {"note", "opinion", "proposal"}
OUT_OF_SCOPE = {
    "firm key": {"file name"},
    "utility key": {"file name", "message", "note", "opinion"},
}
"""Both keys have only the scope `cases:read`."""
OWN_DATA = re.compile(r"/me/export|mine-data")
"""People always get a copy of what they wrote themselves, and of the messages sent to them."""
AUDITED = {"reason", "ruling", "condition", "order"}
"""The kinds of text that remain in the audit log after a disposal; see docs/retention.md."""


@dataclass(eq=False)
class Text:
    """Something that was written. A search for its first word must not reveal the second."""

    number: int
    kind: str
    author: str
    entry: str | None = None
    """The journal entry that was made of it."""
    readers: set[str] = field(default_factory=set)
    """The firms that could ever read it."""

    is_short: bool = False
    """Whether it is too short to be recognised as a quotation."""

    def __str__(self):
        return f"zqk{self.number}x" + f" zqv{self.number}x" * (not self.is_short)


class OwnerAnswer(NamedTuple):
    recipient: str
    subject: tuple
    objection: Text | None


@dataclass
class Model:
    texts: dict[int, Text] = field(default_factory=dict)
    answers: dict[str, Text] = field(default_factory=dict)
    applicant: str = "a"
    parties: set[str] = field(default_factory=set)
    former: dict[str, int] = field(default_factory=dict)
    """The firms that had the case, each with the number of texts when it lost it."""
    shielded: dict[str, str] = field(default_factory=dict)
    """The scope of each shielded entry."""
    locked_out: set[str] = field(default_factory=set)
    payers: dict[str, str] = field(default_factory=dict)
    """The firm that pays for each order."""
    decided_on: set[Text] = field(default_factory=set)
    """The answers that a decision may have, and that the applicant retains with it."""
    for_owner: set[Text] = field(default_factory=set)
    """The reasons for a reversal and for its advance notice, which the owner reads."""
    is_disposed: bool = False
    owner_contact: str = ""
    is_chosen_by_staff: bool = False
    owner_answers: list[OwnerAnswer] = field(default_factory=list)
    asked_about: tuple | None = None
    """The `subject` that the owner's working links were sent for."""
    revoked_links: int = 0
    """How many of the owner's first links must no longer work."""

    @property
    def subject(self):
        """What a confirmation is for: this firm, this owner and this work."""
        return self.applicant, str(self.answers["owner_name"]), str(self.answers["description"])

    @property
    def owner_state(self):
        """The present recipient's latest answer counts. A confirmation is for one subject."""
        own = [each for each in self.owner_answers if each.recipient == self.owner_contact]
        if own and own[-1].objection:
            return "objected"
        confirmed = OwnerAnswer(self.owner_contact, self.subject, None)
        return "confirmed" if own[-1:] == [confirmed] else "waiting"

    @property
    def objectors(self):
        """The replaced recipients whose last answer was an objection. Their links stay valid."""
        last = {each.recipient: each.objection for each in self.owner_answers}
        return {to for to, objection in last.items() if objection and to != self.owner_contact}

    def write(self, kind, author, **more):
        readers = {self.applicant, *self.parties}
        text = Text(len(self.texts) + 1, kind, author, readers=readers, **more)
        self.texts[text.number] = text
        return text

    @property
    def persons(self):
        return [text for text in self.texts.values() if text.kind in PERSONS and text.entry]

    def add_readers(self):
        """Call this when a firm gains access, since messages to it may repeat older texts."""
        firms = {self.applicant, *self.parties}
        for text in self.texts.values():
            text.readers |= {firm for firm in firms if not self.secrecy(firm, text)}

    def is_hidden_from_firms(self, text):
        """A shielding of the client's name also protects its later corrections."""
        names = [x for x in self.texts.values() if x.kind == text.kind == "owner_name"]
        sources = [text, *(x for x in names if x.number < text.number)]
        return any(self.shielded.get(each.entry) == "party" for each in sources)

    def is_own_correction(self, firm, text):
        """A firm reads a name that it typed, unless the entry that has it is shielded."""
        is_own = text.kind == "owner_name" and FIRM_OF.get(text.author) == firm
        return is_own and self.shielded.get(text.entry) != "party"

    def found_in(self, content):
        return {self.texts[int(number)] for number in MARKER.findall(content)}

    def standing(self, reader):
        firm = FIRM_OF.get(reader)
        if reader in self.locked_out:
            return "locked out"
        if firm is None:
            return reader
        if firm == self.applicant:
            return "applicant"
        return "party" if firm in self.parties else "former" if firm in self.former else "outsider"

    def secrecy(self, reader, text):
        """Return why the reader may not read the text, or None."""
        standing, firm = self.standing(reader), FIRM_OF.get(reader)
        is_own = FIRM_OF.get(text.author) == firm
        is_own_reference = is_own and text.kind == "own_reference"
        is_retained = is_own_reference or self.is_own_correction(firm, text)
        reasons = {
            "disposed": self.is_disposed,
            "no access": standing in ("public", "outsider", "locked out"),
            "scope": text.kind in OUT_OF_SCOPE.get(reader, ()),
            "internal": firm and text.kind in INTERNAL,
            "later": standing == "former" and not is_own and text.number > self.former[firm],
            "foreign": firm and text.kind == "own_reference" and not is_own_reference,
            "shielded": firm and self.is_hidden_from_firms(text) and not is_retained,
        }
        return next((reason for reason, holds in reasons.items() if holds), None)

    def may_read(self, reader, text, route):
        if text.kind == "correspondent" and PUBLIC_JOURNAL.search(route):
            return text.entry not in self.shielded
        if self.is_disposed or reader in self.locked_out:
            return reader == "staff" and text.kind in AUDITED
        if (
            OWN_DATA.search(route)
            and text.kind not in INTERNAL
            and FIRM_OF.get(reader) in text.readers
        ):
            return True
        if self.secrecy(reader, text) == "foreign" and "document" in route:
            return True  # the application and the letters are as they were sent
        if self.secrecy(reader, text) == "shielded" and self.standing(reader) == "applicant":
            return text in self.decided_on and "document" in route
        return self.secrecy(reader, text) is None
