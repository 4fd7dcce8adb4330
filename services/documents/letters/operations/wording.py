"""Operations on a utility's own wording of letters."""

from __future__ import annotations

from services.chassis.db.wording import Wordings, current_wordings
from services.chassis.db.work import Work
from services.chassis.messages.wording import Wording, WordingPreview, WordingSample
from services.documents.contract.operations.wording import (
    GetLetterWording,
    ListLetterWordings,
    PreviewLetterWording,
    RestoreLetterWording,
    SaveLetterWording,
)
from services.documents.contract.wording import LetterSummary, LetterWordings
from services.documents.letters.content import CONTENTS
from services.documents.letters.samples import letters_showing
from services.documents.letters.wording import editable_texts
from services.documents.model import LetterWording, Utility

WORDINGS = Wordings(LetterWording, editable_texts)


def list_letter_wordings(_request: ListLetterWordings, work: Work) -> LetterWordings:
    own = current_wordings(work.session, work.actor.utility)
    return LetterWordings(
        items=[LetterSummary(key=kind, reworded=list(own.get(kind, ()))) for kind in CONTENTS]
    )


def get_letter_wording(request: GetLetterWording, work: Work) -> Wording:
    """Return a letter's wording. Raises WordingNotFound."""
    return WORDINGS.get(request, work)


def preview_letter_wording(request: PreviewLetterWording, work: Work) -> WordingPreview:
    """Compose samples with unsaved texts. Raises WordingNotFound, InvalidRequest."""
    texts = WORDINGS.check(request)
    utility = work.session.get(Utility, work.actor.utility)
    letters = letters_showing(request.key, request.language, utility.name if utility else "", texts)
    return WordingPreview(
        samples=[
            WordingSample(channel="letter", title=each.title, blocks=each.sheet["body"])
            for each in letters
        ]
    )


def save_letter_wording(request: SaveLetterWording, work: Work) -> Wording:
    """Save a new version. Raises WordingNotFound, InvalidRequest, Overtaken."""
    return WORDINGS.save(request, work)


def restore_letter_wording(request: RestoreLetterWording, work: Work) -> Wording:
    return WORDINGS.restore(request, work)
