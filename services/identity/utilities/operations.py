"""RPC operations for listing and configuring utilities."""

from __future__ import annotations

from typing import Any

from services.chassis.db import restores
from services.chassis.db.work import Work
from services.chassis.messages import Edit
from services.chassis.messages.modules import unavailable_modules
from services.chassis.settings import settings
from services.identity.catalogue.trades import ensure_professions
from services.identity.contract.errors import ExplanationMissing, NoSuchLogo, NotAPicture
from services.identity.contract.operations.utilities import (
    ConfigureUtility,
    DescribeUtility,
    GetInactivityTimes,
    GetLegalNotices,
    GetLogo,
    GetRememberPolicy,
    ListUtilities,
    SetInactivityTimes,
    SetLegalNotices,
    SetLogo,
    SetModules,
    SetRememberPolicy,
    SetTwoFactorPolicy,
)
from services.identity.contract.types.legal_notices import LegalNoticesView
from services.identity.contract.types.utilities import (
    InactivityView,
    Logo,
    RememberPolicyView,
    TwoFactorPolicy,
    Utilities,
    UtilityView,
)
from services.identity.login.store import sessions
from services.identity.model.firms import Utility
from services.identity.people.rules.pictures import media_type_of, name_of
from services.identity.people.views import (
    configured_columns,
    configured_view,
    utility_configured,
    utility_view,
)
from services.identity.settings import default_inactivity
from services.identity.store import utilities


def list_utilities(_request: ListUtilities, work: Work) -> Utilities:
    """List utilities by name, with the training utility last."""
    items = [utility_view(row) for row in utilities.list_all(work.session)]
    return Utilities(items=items, lost_periods=restores.list_recent(work))


def configure_utility(request: ConfigureUtility, work: Work) -> UtilityView:
    """Create or update a utility and return its effective configuration.

    Overrides set in the portal are preserved, and no event is published if nothing changed. Raises
    InvalidRequest for an unknown profession.
    """
    wanted = request.view
    ensure_professions(wanted.professions)
    found = utilities.find(work.session, wanted.utility)
    if found is None or configured_columns(configured_view(found)) != configured_columns(wanted):
        found = work.session.merge(Utility(**configured_columns(wanted)))
        work.session.flush()
        work.emit(utility_configured(found), utility=found.utility)
    return utility_view(found)


def describe_utility(request: DescribeUtility, work: Work) -> UtilityView:
    """Update the given fields of the utility, recording the old values in the audit log.

    Publishes no event if nothing changed. Raises Overtaken, and InvalidRequest for an unknown
    profession.
    """
    ensure_professions(request.professions or [])
    utility = _lock(request, work)
    changes = request.model_dump(mode="json", exclude_none=True, exclude={"seen"})
    before = {name: getattr(utility, name) for name in changes}
    if before != changes:
        for name, value in changes.items():
            setattr(utility, name, value)
        chain = f"utility:{utility.utility}"
        work.record("utility_described", chain=chain, facts={"before": before, "now": changes})
        work.emit(utility_configured(utility), utility=utility.utility)
    return utility_view(utility)


def set_modules(request: SetModules, work: Work) -> UtilityView:
    utility = _lock(request, work)
    off = sorted({*request.off, *unavailable_modules(settings().telephony)})
    if off != utility.modules_off:
        facts = {"before": {"modules_off": utility.modules_off}, "now": {"modules_off": off}}
        utility.modules_off = off
        work.record("modules_set", chain=f"utility:{utility.utility}", facts=facts)
        work.emit(utility_configured(utility), utility=utility.utility)
    return utility_view(utility)


def set_logo(request: SetLogo, work: Work) -> UtilityView:
    picture = request.picture or None
    if picture is not None and media_type_of(picture) is None:
        raise NotAPicture
    utility = _lock(request, work)
    utility.logo_picture = picture
    facts = {"logo": name_of(picture)}
    work.record("logo_set", chain=f"utility:{utility.utility}", facts=facts)
    work.emit(utility_configured(utility), utility=utility.utility)
    return utility_view(utility)


def get_logo(request: GetLogo, work: Work) -> Logo:
    utility = utilities.find(work.session, request.utility)
    picture = utility.logo_picture if utility else None
    if picture is None or name_of(picture) != request.name:
        raise NoSuchLogo
    return Logo(media_type=media_type_of(picture) or "", content=picture)


def set_two_factor_policy(request: SetTwoFactorPolicy, work: Work) -> TwoFactorPolicy:
    """Override the announced start date and explanation of two-factor login.

    Records the old values in the audit log. Raises ExplanationMissing, Overtaken.
    """
    if request.why and "nb" not in request.why:
        raise ExplanationMissing
    utility = _lock(request, work)
    before = utility_view(utility).two_factor
    request = request.over(before)
    policy = TwoFactorPolicy(since=request.since, why=request.why)
    utility.chosen_two_factor = policy.model_dump(mode="json")
    work.record(
        "two_factor_policy_set",
        chain=f"utility:{utility.utility}",
        facts={"before": before.model_dump(mode="json"), "now": utility.chosen_two_factor},
    )
    work.emit(utility_configured(utility), utility=utility.utility)
    return policy


def get_inactivity_times(_request: GetInactivityTimes, work: Work) -> InactivityView:
    """Return the utility's account inactivity periods, or the defaults if it has set none."""
    return _inactivity_view(utilities.get(work.session, work.actor.utility))


def set_inactivity_times(request: SetInactivityTimes, work: Work) -> InactivityView:
    """Set the utility's account inactivity periods, recording the old ones in the audit log.

    Raises Overtaken.
    """
    utility = utilities.get(work.session, work.actor.utility, lock=True)
    request.ensure_newest(_inactivity_view(utility).version)
    before = utility.chosen_inactivity
    utility.chosen_inactivity = request.model_dump(exclude={"seen"})
    work.record(
        "inactivity_times_set",
        chain=f"utility:{utility.utility}",
        facts={"before": before, "now": utility.chosen_inactivity},
    )
    return _inactivity_view(utility)


def get_remember_policy(_request: GetRememberPolicy, work: Work) -> RememberPolicyView:
    """Return the utility's period for remembered devices, or the default if it has set none."""
    return RememberPolicyView(days=utilities.remember_days(work.session, work.actor.utility))


def set_remember_policy(request: SetRememberPolicy, work: Work) -> RememberPolicyView:
    """Set the period for remembered devices, and shorten the sessions that exceed it.

    Records the old period in the audit log. Raises Overtaken.
    """
    utility = utilities.get(work.session, work.actor.utility, lock=True)
    before = get_remember_policy(GetRememberPolicy(), work)
    request.ensure_newest(before.version)
    utility.chosen_remember_days = request.days
    sessions.limit_remembered(work.session, utility.utility, request.days)
    work.record(
        "remember_policy_set",
        chain=f"utility:{utility.utility}",
        facts={"before": {"days": before.days}, "now": {"days": request.days}},
    )
    return RememberPolicyView(days=request.days)


def get_legal_notices(request: GetLegalNotices, work: Work) -> LegalNoticesView:
    """Return a utility's legal notices, which are empty for an unknown utility."""
    return _legal_notices_view(utilities.find(work.session, request.utility))


def set_legal_notices(request: SetLegalNotices, work: Work) -> LegalNoticesView:
    utility = utilities.get(work.session, work.actor.utility, lock=True)
    before = _legal_notices_view(utility)
    request.ensure_newest(before.version)
    utility.legal_notices = request.over(before).model_dump(mode="json", exclude={"seen"})
    work.record("legal_notices_set", chain=f"utility:{utility.utility}", facts={})
    return _legal_notices_view(utility)


def _legal_notices_view(utility: Utility | None) -> LegalNoticesView:
    return LegalNoticesView.model_validate((utility and utility.legal_notices) or {})


def _inactivity_view(utility: Utility) -> InactivityView:
    times = utility.chosen_inactivity or default_inactivity().model_dump()
    return InactivityView.model_validate(times)


def _lock(request: Edit[Any], work: Work) -> Utility:
    """Lock the administrator's utility and check for a concurrent edit.

    Raises Overtaken.
    """
    utility = utilities.get(work.session, work.actor.utility, lock=True)
    request.ensure_newest(utility_view(utility).version)
    return utility
