"""Operations of the form editor, which stores a case type as a draft until it is published."""

from __future__ import annotations

import json
from dataclasses import dataclass
from typing import Any

from services.cases.case_types.operations.publishing import publish, refusal
from services.cases.case_types.store import type_drafts, type_versions
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.codes import code_for
from services.cases.catalogue.comparison import changes, requires_renewal
from services.cases.catalogue.export import to_yaml
from services.cases.catalogue.faults import CatalogueInvalid, fault
from services.cases.catalogue.shared_parts import shared_parts
from services.cases.contract.errors import InvalidForm, NoSuchCaseType
from services.cases.contract.meanings import paths_in, redefined
from services.cases.contract.operations.publishing import LONGEST_SOURCE
from services.cases.contract.operations.type_drafts import (
    DiscardTypeDraft,
    ExportTypeDraft,
    GetSharedParts,
    GetTypeDraft,
    ListTypeDrafts,
    PublishTypeDraft,
    SaveTypeDraft,
    StartTypeDraft,
    TryTypeDraft,
)
from services.cases.contract.types.publishing import Fault, TypeVersionRow
from services.cases.contract.types.type_drafts import (
    SharedParts,
    TypeDraft,
    TypeDraftRow,
    TypeDrafts,
    TypeDraftSource,
    TypeTrial,
)
from services.cases.model import CaseTypeDraft
from services.cases.store import case_types, map_objects
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, Nothing, version_of


@dataclass(frozen=True)
class _Edited:
    """A case type's stored draft and latest published version; at least one of them exists."""

    row: CaseTypeDraft | None
    published: CaseType | None
    current: CaseType
    """The draft, or else the published version, with the next free version number."""

    @property
    def version(self) -> str:
        return version_of({**self.current.source, "version": None})


def list_type_drafts(_request: ListTypeDrafts, work: Work) -> TypeDrafts:
    return TypeDrafts(
        items=[
            TypeDraftRow(
                code=row.code,
                title=row.content["title"],
                saved_at=row.saved_at,
                saved_by=row.saved_by,
            )
            for row in type_drafts.list_all(work.session, work.actor.utility)
        ]
    )


def get_shared_parts(_request: GetSharedParts, work: Work) -> SharedParts:
    areas = map_objects.names_of_areas(work.session, work.actor.utility)
    return shared_parts().model_copy(update={"map_areas": areas})


def get_type_draft(request: GetTypeDraft, work: Work) -> TypeDraft:
    return _view(work, _load(work, request.code))


def export_type_draft(request: ExportTypeDraft, work: Work) -> TypeDraftSource:
    draft = get_type_draft(GetTypeDraft(code=request.code), work)
    return TypeDraftSource(code=draft.code, source=to_yaml(draft.content))


def start_type_draft(request: StartTypeDraft, work: Work) -> TypeDraft:
    session, utility = work.session, work.actor.utility
    type_drafts.lock(session, utility)
    title = _well_formed(work, request.content, "NEW").definition.title.get("nb", "")
    code = code_for(title, type_drafts.used_codes(session, utility))
    _store(work, CaseTypeDraft(utility=utility, code=code), request.content)
    return _view(work, _load(work, code))


def save_type_draft(request: SaveTypeDraft, work: Work) -> Nothing:
    edited = _load(work, request.code, lock=True)
    request.ensure_newest(edited.version)
    row = edited.row or CaseTypeDraft(
        utility=work.actor.utility,
        code=request.code,
        based_on=edited.published.definition.version if edited.published else None,
    )
    _store(work, row, request.content)
    return Nothing()


def discard_type_draft(request: DiscardTypeDraft, work: Work) -> Nothing:
    edited = _load(work, request.code, lock=True)
    request.ensure_newest(edited.version)
    if edited.row:
        work.session.delete(edited.row)
        chain = f"case_type:{work.actor.utility}:{request.code}"
        work.record("case_type_draft_discarded", chain=chain, facts={"code": request.code})
    return Nothing()


def try_type_draft(request: TryTypeDraft, work: Work) -> TypeTrial:
    """Validate answers as a submission would, without the rules while one has a fault.

    Raises NoSuchCaseType.
    """
    case_type = _load(work, request.code).current
    if any(each.place.startswith("rules") for each in _faults(case_type)):
        case_type = CaseType({**case_type.source, "rules": []}, published=True)
    try:
        problems = case_type.find_problems(*case_type.read_draft(request.answers))
    except InvalidForm as invalid:
        return TypeTrial(errors=invalid.errors)
    return TypeTrial(
        errors=[FieldError(field=each.field, code=each.code, facts=each.facts) for each in problems]
    )


def publish_type_draft(request: PublishTypeDraft, work: Work) -> TypeVersionRow:
    edited = _load(work, request.code, lock=True)
    request.ensure_newest(edited.version if edited.row else None)
    if edited.row is None:
        raise NoSuchCaseType
    if faults := _faults(edited.current):
        raise refusal(faults)
    work.session.delete(edited.row)
    return publish(work, edited.current, request.valid_from)


def _load(work: Work, code: str, *, lock: bool = False) -> _Edited:
    session, utility = work.session, work.actor.utility
    if lock:
        type_drafts.lock(session, utility)
    row = type_drafts.find(session, utility, code)
    # Start from a scheduled version too, because the next version will replace it.
    if own := type_versions.last_own_version(session, utility, code):
        published: CaseType | None = case_types.get(session, code, own)
    else:
        published = case_types.find_newest(session, utility, code, work.now)
    content = row.content if row else published.source if published else None
    if content is None:
        raise NoSuchCaseType
    return _Edited(row, published, _well_formed(work, content, code))


def _well_formed(work: Work, content: dict[str, Any], code: str) -> CaseType:
    """Compile a draft as its type's next version, without the semantic checks."""
    version = type_versions.next_version(work.session, code)
    try:
        return CaseType({**content, "code": code, "version": version}, published=True)
    except CatalogueInvalid as invalid:
        raise refusal(invalid.faults) from None


def _store(work: Work, row: CaseTypeDraft, content: dict[str, Any]) -> None:
    if len(json.dumps(content, ensure_ascii=False)) > LONGEST_SOURCE:
        raise refusal([fault("too_large", {}, ("steps",))])
    row.content = _well_formed(work, content, row.code).source
    row.saved_at, row.saved_by = work.now, work.actor.name
    work.session.add(row)
    work.session.flush()


def _faults(case_type: CaseType) -> list[Fault]:
    try:
        CaseType(case_type.source)
    except CatalogueInvalid as invalid:
        return invalid.faults
    return []


def _view(work: Work, edited: _Edited) -> TypeDraft:
    row, published, current = edited.row, edited.published, edited.current
    code = current.definition.code
    numbers = type_versions.list_numbers(work.session, work.actor.utility, code)
    versions = (case_types.get(work.session, code, number).definition for number in numbers)
    return TypeDraft(
        code=code,
        version=edited.version,
        content=current.source,
        published=published.source if published else None,
        saved_at=row.saved_at if row else None,
        saved_by=row.saved_by if row else "",
        outdated=bool(row and published and row.based_on != published.definition.version),
        faults=_faults(current),
        changes=changes(published, current) if published else [],
        drafts=type_versions.count_drafts(work.session, work.actor.utility, code),
        binding=published is not None and requires_renewal(published, current),
        used_paths=sorted({path for each in versions for path in paths_in(each)}),
        redefined=sorted(redefined(published.definition, current.definition) if published else ()),
    )
