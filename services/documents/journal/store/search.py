"""Search conditions for the journal across cases."""

from __future__ import annotations

import re

from sqlalchemy import ColumnElement, Select, and_, false, func, literal_column, select, union

from services.cases.contract.case_numbers import full_number, is_case_number
from services.documents.model import CaseAccess, Document
from services.documents.model.cases import CASE_WORDS
from services.documents.model.documents import ENTRY_WORDS

MAX_WORDS = 8
_WORD = re.compile(r"[^\W_]+")
_RUNNING_NUMBER = re.compile(r"([0-9]{1,8})/((?:19|20)[0-9]{2})")
_POSITION = re.compile(r"[0-9]{1,4}")


def matching(q: str, utility: str) -> ColumnElement[bool]:
    """Filter entries by running number (`815/2026`), case or document number, or words.

    Each word must begin a word of the entry's title, correspondent or file name, or of its case's
    type, title or place.
    """
    q = q.strip()
    number, _, position = q.rpartition("-")
    found = [_of_case(utility, full_number(q) or q)]
    if running := _RUNNING_NUMBER.fullmatch(q):
        sequence, year = map(int, running.groups())
        found.append(and_(Document.journal_year == year, Document.journal_sequence == sequence))
    elif is_case_number(number) and _POSITION.fullmatch(position):
        of_case = _of_case(utility, full_number(number) or number)
        found.append(and_(of_case, Document.journal_number == int(position)))
    else:
        words = _WORD.findall(q)[:MAX_WORDS]
        found.append(and_(*(_has_word(utility, word) for word in words)) if words else false())
    own = Document.utility == utility
    return Document.id.in_(union(*(_ids(own, condition) for condition in found)))


def _ids(*which: ColumnElement[bool]) -> Select[str]:
    return select(Document.id).where(*which).correlate(None)


def _of_case(utility: str, number: str) -> ColumnElement[bool]:
    named = CaseAccess.utility == utility, CaseAccess.number == number
    return Document.case_id.in_(select(CaseAccess.case_id).where(*named).correlate(None))


def _has_word(utility: str, word: str) -> ColumnElement[bool]:
    prefix = func.to_tsquery("simple", f"{word}:*")
    cases = select(CaseAccess.case_id).where(
        CaseAccess.utility == utility,
        CaseAccess.received,
        CaseAccess.type != "",
        literal_column(CASE_WORDS).bool_op("@@")(prefix),
    )
    in_entry = literal_column(ENTRY_WORDS).bool_op("@@")(prefix)
    return Document.id.in_(
        union(
            _ids(Document.journal_sequence.is_not(None), in_entry),
            _ids(Document.case_id.in_(cases.correlate(None))),
        )
    )
