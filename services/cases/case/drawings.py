"""The drawings of a case: those that it has submitted, and those that apply after revisions."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from services.cases.case.guarded import GuardedCase
from services.cases.contract.types.effects import Drawing
from services.cases.contract.types.enums import Texts
from services.cases.domain.effects import SentDrawings, replaced_by, revise
from services.cases.model import CaseDocument
from services.cases.store import documents
from services.chassis.i18n import LANGUAGES, Language, show_datetime
from services.chassis.messages import FieldError, InvalidRequest

KINDS = frozenset(
    {
        "SITUASJONSPLAN",
        "LEDNINGSKART",
        "MALSATT_SKISSE",
        "BUNNLEDNINGSPLAN",
        "OVERVANNSPLAN",
        "KUMKORT",
    }
)
"""The attachment types that count as drawings in a form."""
_ADDED: Texts = {"nb": "Tegning", "nn": "Teikning", "en": "Drawing"}
_REPLACES: Texts = {"nb": "Erstatter", "nn": "Erstattar", "en": "Replaces"}
_RECEIVED: Texts = {"nb": "mottatt", "nn": "motteken", "en": "received"}


def submitted(case: GuardedCase) -> list[Drawing]:
    """Return the newest version of each drawing that was sent on this case."""
    fields = [each for each in case.type.fields.values() if each.kind in KINDS]
    found = [(name, x.label, x.kind) for x in fields for name in case.row.form.get(x.name, ())]
    by_id: dict[str, Drawing] = {}
    for name, label, kind in [*found, *((name, _ADDED, "") for name in _sent(case).added)]:
        by_id.setdefault(
            name, Drawing(document_id=name, label=label, kind=kind, first_version=name)
        )
    return [*by_id.values()]


def current(case: GuardedCase) -> list[Drawing]:
    """Return the drawings that apply, or that would if the case were approved now."""
    return revise(submitted(case), case.row.effects.revisions)[0]


def follow_supplement(case: GuardedCase, replaced: Mapping[str, str], new: Sequence[str]) -> None:
    """Record new versions of the drawings outside the form, and new drawings."""
    sent = _sent(case)
    added = list(dict.fromkeys([*(replaced.get(each, each) for each in sent.added), *new]))
    if added != sent.added:
        case.row.sent_drawings = sent.model_copy(update={"added": added})


def set_replaced(case: GuardedCase, chosen: Sequence[str] | None) -> None:
    """Record which drawings a revision replaces, given by either of their ids.

    None checks the earlier choice. Raises InvalidRequest for a drawing that the case does not have.
    """
    chosen = replaces(case) if chosen is None else chosen
    main = case.find_followed_case() if case.effect == "amends" else None
    if chosen is None or main is None:
        return
    known = {
        name: each.first_version
        for each in current(GuardedCase(case.work, main))
        for name in (each.document_id, each.first_version)
    }
    if not known.keys() >= {*chosen}:
        raise InvalidRequest(errors=[FieldError(field="replaces_drawings", code="not_replaceable")])
    case.row.sent_drawings = _sent(case).model_copy(update={"replaces": [known[x] for x in chosen]})


def replaces(case: GuardedCase) -> list[str] | None:
    return _sent(case).replaces


def for_letter(case: GuardedCase) -> list[tuple[Texts, Texts]]:
    """Return the label and version of each drawing, and of those that a revision replaces."""
    rows = [(each.label, each.document_id) for each in current(case)]
    if case.effect == "amends" and (main := case.main_case):
        earlier = [
            x
            for x in main.row.effects.revisions
            if x.case and str(x.case.number) < str(case.row.number)
        ]
        old = replaced_by(submitted(case), replaces(case), revise(submitted(main), earlier)[0])
        rows += [(_REPLACES, each.document_id) for each in old if rows]
    files = documents.find_anywhere(case.work.session, [name for _, name in rows])
    return [
        (label, {language: _version(files[name], language) for language in LANGUAGES})
        for label, name in rows
        if name in files
    ]


def _version(file: CaseDocument, language: Language) -> str:
    received = f"{_RECEIVED[language]} {show_datetime(file.sent_at or file.heard_at, language)}"
    return received if file.shielded else f"{file.filename}, {received}"


def _sent(case: GuardedCase) -> SentDrawings:
    return case.row.sent_drawings or SentDrawings()
