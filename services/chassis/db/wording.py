"""Versioned storage of a utility's own wording, in each service that has texts to reword."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import func, select
from sqlalchemy.orm import Mapped, Session, mapped_column

from services.chassis.db.planned import run_planned
from services.chassis.db.work import Work
from services.chassis.i18n import Language
from services.chassis.messages.editing import NOTHING
from services.chassis.messages.wording import (
    EditableText,
    GetWordingRequest,
    PreviewWordingRequest,
    RestoreWordingRequest,
    SaveWordingRequest,
    Wording,
    WordingNotFound,
    WordingVersion,
)
from services.chassis.wording import usable, validated

Change = SaveWordingRequest | RestoreWordingRequest
_AS_OF = """
SELECT texts FROM wording
WHERE utility = %(utility)s AND key = %(key)s AND language = %(language)s AND written_at <= %(at)s
ORDER BY version DESC LIMIT 1
"""
_CURRENT = """
SELECT DISTINCT ON (key, language) key, language, texts FROM wording WHERE utility = %(utility)s
ORDER BY key, language, version DESC
"""


class WordingRow:
    """The columns of one immutable version of a wording. A service maps them with its own base."""

    __tablename__ = "wording"

    utility: Mapped[str] = mapped_column(primary_key=True)
    key: Mapped[str] = mapped_column(primary_key=True)
    language: Mapped[str] = mapped_column(primary_key=True)
    version: Mapped[int] = mapped_column(primary_key=True)
    texts: Mapped[dict[str, Any]]
    """Only the texts that differ from the default, so that the others follow new releases."""
    written_at: Mapped[datetime]
    written_by: Mapped[str]


def wording_at(session: Session, utility: str, key: str, language: str, at: datetime) -> object:
    """Return the stored texts that applied at a time, unchecked; None if there were none."""
    requested = {"utility": utility, "key": key, "language": language, "at": at}
    rows = run_planned(session, _AS_OF, requested)
    return rows[0][0] if rows else None


def current_wordings(session: Session, utility: str) -> dict[str, dict[Language, dict[str, str]]]:
    """Return the utility's reworded texts by key and language."""
    found: dict[str, dict[Language, dict[str, str]]] = {}
    for key, language, texts in run_planned(session, _CURRENT, {"utility": utility}):
        if texts:
            found.setdefault(key, {})[language] = texts
    return found


@dataclass(frozen=True)
class Wordings:
    """Reads and changes a service's wordings.

    Every method raises RoleMissing and WordingNotFound.
    """

    model: type[WordingRow]
    editable: Callable[[str, Language], Sequence[EditableText]]
    """Return the texts of a letter or message; none if it is unknown or not editable."""

    def get(self, request: GetWordingRequest | Change, work: Work) -> Wording:
        """Return the current texts and all versions."""
        editable, rows = self._editable(request), self._versions(request, work)
        stored = rows[0].texts if rows else {}
        own = usable(editable, stored)
        return Wording(
            key=request.key,
            language=request.language,
            editable=list(editable),
            texts={each.name: own.get(each.name, each.default) for each in editable},
            ignored=[each.name for each in editable if each.name in stored.keys() - own.keys()],
            versions=[
                WordingVersion(
                    number=row.version,
                    written_at=row.written_at,
                    written_by=row.written_by,
                    texts=row.texts,
                )
                for row in rows
            ],
            version=str(rows[0].version) if rows else NOTHING,
        )

    def check(self, request: PreviewWordingRequest) -> dict[str, str]:
        """Return the texts that differ from the default. Raises InvalidRequest."""
        return validated(self._editable(request), request.texts)

    def save(self, request: SaveWordingRequest, work: Work) -> Wording:
        """Add a version, unless nothing has changed. Raises InvalidRequest, Overtaken."""
        texts = validated(self._editable(request), request.texts)
        if facts := self._add(request, work, texts):
            work.record("wording_saved", chain=f"utility:{work.actor.utility}", facts=facts)
        return self.get(request, work)

    def restore(self, request: RestoreWordingRequest, work: Work) -> Wording:
        """Add a copy of an earlier version or the default. Raises InvalidRequest, Overtaken."""
        editable = self._editable(request)
        known = {row.version: row.texts for row in self._versions(request, work)}
        known[0] = {}
        if request.number not in known:
            raise WordingNotFound
        earlier = known[request.number]
        texts = {each.name: earlier[each.name] for each in editable if each.name in earlier}
        if facts := self._add(request, work, validated(editable, texts)):
            work.record("wording_restored", chain=f"utility:{work.actor.utility}", facts=facts)
        return self.get(request, work)

    def _add(self, request: Change, work: Work, texts: Mapping[str, str]) -> dict[str, Any]:
        """Store a version and return its audit facts; nothing if it equals the newest."""
        lock = func.hashtextextended(f"wording:{work.actor.utility}", 0)
        work.session.execute(select(func.pg_advisory_xact_lock(lock)))
        newest = next(iter(self._versions(request, work)), None)
        request.ensure_newest(str(newest.version) if newest else None)
        before = newest.texts if newest else {}
        if texts == before:
            return {}
        row = self.model()
        row.utility, row.key, row.language = work.actor.utility, request.key, request.language
        row.version, row.texts = newest.version + 1 if newest else 1, dict(texts)
        row.written_at, row.written_by = work.now, work.actor.name
        work.session.add(row)
        work.session.flush()
        named = {"message": row.key, "language": row.language, "version": row.version}
        return {**named, "before": before, "after": row.texts}

    def _editable(
        self, request: GetWordingRequest | PreviewWordingRequest | Change
    ) -> Sequence[EditableText]:
        editable = self.editable(request.key, request.language)
        if not editable:
            raise WordingNotFound
        return editable

    def _versions(self, request: GetWordingRequest | Change, work: Work) -> Sequence[WordingRow]:
        named = {"utility": work.actor.utility, "key": request.key, "language": request.language}
        query = select(self.model).filter_by(**named).order_by(self.model.version.desc())
        return work.session.scalars(query).all()
