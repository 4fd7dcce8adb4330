"""Operations on a utility's own wording of e-mails and SMS."""

from __future__ import annotations

from services.chassis.db.wording import Wordings
from services.chassis.db.work import Work
from services.chassis.messages.wording import Wording, WordingPreview, WordingSample
from services.notify.contract.operations.wording import (
    GetMessageWording,
    PreviewMessageWording,
    RestoreMessageWording,
    SaveMessageWording,
)
from services.notify.delivery.messages import previews
from services.notify.delivery.messages.catalogue import message
from services.notify.delivery.messages.wording import editable_texts
from services.notify.delivery.model.wording import MessageWording
from services.notify.delivery.rules.text_length import outside_gsm
from services.notify.directory import store as contacts
from services.notify.settings import text_price_ore

WORDINGS = Wordings(MessageWording, editable_texts)


def get_message_wording(request: GetMessageWording, work: Work) -> Wording:
    """Return a message's wording with example values. Raises WordingNotFound."""
    wording = WORDINGS.get(request, work)
    examples = previews.example_values(message(request.key), request.language, _sender(work))
    return wording.model_copy(update={"examples": examples})


def preview_message_wording(request: PreviewMessageWording, work: Work) -> WordingPreview:
    """Render unsaved texts. Raises WordingNotFound, InvalidRequest."""
    texts = WORDINGS.check(request)
    rendered = previews.texts_of(
        message(request.key), request.language, _sender(work), text_price_ore(), texts
    )
    return WordingPreview(
        samples=[
            WordingSample(
                channel=each.channel,
                title=each.subject,
                text=each.body,
                segments=each.parts,
                cost_ore=each.cost_ore,
                costly_characters=outside_gsm(each.body) if each.parts else "",
            )
            for each in rendered
        ]
    )


def save_message_wording(request: SaveMessageWording, work: Work) -> Wording:
    """Save a new version. Raises WordingNotFound, InvalidRequest, Overtaken."""
    return WORDINGS.save(request, work)


def restore_message_wording(request: RestoreMessageWording, work: Work) -> Wording:
    return WORDINGS.restore(request, work)


def _sender(work: Work) -> str:
    utility = contacts.find_utility(work.session, work.actor.utility)
    return utility.name if utility else ""
