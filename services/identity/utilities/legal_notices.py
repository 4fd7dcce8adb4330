"""RPC operations for what a utility's privacy and accessibility pages name."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.identity.contract.operations.utilities import GetLegalNotices, SetLegalNotices
from services.identity.contract.types.legal_notices import LegalNoticesView
from services.identity.domain.roles import ensure_administrator
from services.identity.model.firms import Utility
from services.identity.store import utilities


def get_legal_notices(request: GetLegalNotices, work: Work) -> LegalNoticesView:
    """Return a utility's legal notices, which are empty for an unknown utility."""
    return _view(utilities.find(work.session, request.utility))


def set_legal_notices(request: SetLegalNotices, work: Work) -> LegalNoticesView:
    """Replace the utility's legal notices. Raises RoleMissing, Overtaken."""
    ensure_administrator(work.actor)
    utility = utilities.get(work.session, work.actor.utility, lock=True)
    request.ensure_newest(_view(utility).version)
    utility.legal_notices = request.model_dump(mode="json", exclude={"seen"})
    work.record("legal_notices_set", chain=f"utility:{utility.utility}", facts={})
    return _view(utility)


def _view(utility: Utility | None) -> LegalNoticesView:
    return LegalNoticesView.model_validate((utility and utility.legal_notices) or {})
