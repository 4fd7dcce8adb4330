"""Domain errors of the documents service."""

from __future__ import annotations

from services.chassis.messages import Refusal


class CaseUnknown(Refusal):
    """The case does not exist, its event has not arrived yet, or the caller has no access to it."""

    kind = "not_found"


class UploadNotFound(Refusal):
    """The upload does not exist, has expired, or belongs to another user."""

    kind = "not_found"


class DocumentNotFound(Refusal):
    """The document does not exist, or the caller has no access to it."""

    kind = "not_found"


class FileTooLarge(Refusal):
    """The file exceeds its format's size limit. Facts: `limit`, in bytes."""

    kind = "too_large"


class FileEmpty(Refusal):
    """The file has zero bytes."""

    kind = "invalid"


class FileTypeNotAllowed(Refusal):
    """The file extension is not allowed for this document kind. Facts: `allowed`."""

    kind = "invalid"


class EnoughPhotos(Refusal):
    """The limit on anonymous photo uploads, per incident or per day, has been reached."""


class PartsMissing(Refusal):
    """Some parts of the upload are missing or incomplete. Facts: `missing`."""


class NotAccepted(Refusal):
    """The file is still in quarantine or was rejected; facts: `state`."""


class NotASurvey(Refusal):
    """Not a survey file, so there is nothing to show on a map."""


class NoAsBuiltData(Refusal):
    """The final documentation is not approved, or holds no survey that the caller may read."""


class TooMuchForOnePdf(Refusal):
    """The case's documents are too large for one PDF and must be downloaded as a ZIP."""


class UploadNotOpen(Refusal):
    """The case does not accept uploads from the firm in its current state."""


class NotShielded(Refusal):
    """The document is not shielded."""


class NothingToFollowUp(Refusal):
    """The document is not an internal document awaiting follow-up."""


class NotRedactable(Refusal):
    """The document is not a PDF of at most 100 pages that the portal can render."""


class NotQueued(Refusal):
    """The document has not been queued for the archive."""


class AlreadyFiled(Refusal):
    """The archive has confirmed the entry, or a person has filed it."""


class NotSendable(Refusal):
    """No message can express the change. A person must make it in the archive."""


class NotAnEntry(Refusal):
    """The document is unsubmitted or a redacted copy, so it has no journal entry to correct."""
