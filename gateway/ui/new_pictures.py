"""Pictures that were uploaded in the text editor, and are attached to the page when it is saved."""

from __future__ import annotations

from collections.abc import Mapping

from pydantic import BaseModel, TypeAdapter, ValidationError

from gateway.platform.session import Caller
from gateway.ui.forms import PostedForm, with_idempotency_key
from services.chassis.messages import FieldError, InvalidRequest
from services.notify.contract.operations.public_files import PutPicture
from services.notify.contract.types.public_files import PublicFile

UNSAVED_PAGE = "news:unsaved"
"""A placeholder for `shown_on`, since a new page has no slug before it is saved."""


class _Uploaded(BaseModel):
    """An element of the JSON array in the form field `new_pictures`."""

    document_id: str
    alt: str
    caption: str
    credit: str


_UPLOADS = TypeAdapter(list[_Uploaded])


def new_pictures(form: PostedForm, field: str) -> list[PutPicture]:
    """Return the form's uploaded pictures that are still in the text `field`, in any language.

    Raises InvalidRequest if the list is malformed.
    """
    written: Mapping[str, str] = form.translations(field)
    try:
        return [
            PutPicture.model_validate(
                {
                    **each.model_dump(),
                    "shown_on": UNSAVED_PAGE,
                    "alt": {"nb": each.alt},
                    "caption": {"nb": each.caption},
                }
            )
            for each in _UPLOADS.validate_json(form.text("new_pictures") or "[]")
            if any(f"(bilde:{each.document_id})" in text for text in written.values())
        ]
    except ValidationError:
        error = FieldError(field=f"{field}.nb", code="picture_not_shown")
        raise InvalidRequest(errors=[error]) from None


async def attach(
    caller: Caller, form: PostedForm, pictures: list[PutPicture], shown_on: str
) -> None:
    """Attach the pictures to the page that the form just saved. Safe to retry."""
    sender = with_idempotency_key(caller, form)
    for number, picture in enumerate(pictures):
        placed = picture.model_copy(update={"shown_on": shown_on})
        await sender.call(placed, step=f"picture-{number}")


def for_preview(pictures: list[PutPicture]) -> list[PublicFile]:
    """Return the pictures as files of a page, for a preview before it is saved."""
    return [
        PublicFile(
            document_id=each.document_id,
            shown_on=each.shown_on,
            kind="picture",
            caption=each.caption.written(),
            alt=each.alt.written(),
            credit=each.credit,
            state="accepted",
        )
        for each in pictures
    ]
