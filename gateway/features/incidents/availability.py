"""The check that an emergency report would reach someone."""

from __future__ import annotations

from gateway.platform.refusals import NoDutyCentre
from gateway.platform.state import Gateway
from gateway.ui.site_context import SiteContextCache


def has_duty_centre(gateway: Gateway, utility: str) -> bool:
    """Return whether the utility takes reports in the portal. Needs no service."""
    return "duty_centre" not in gateway.portals.modules_off(utility)


def ensure_duty_centre(gateway: Gateway, utility: str) -> None:
    """Raise NoDutyCentre, with the number to call, instead of accepting a report for nobody."""
    if not has_duty_centre(gateway, utility):
        raise NoDutyCentre(phone=gateway.part(SiteContextCache).last_known(utility).duty_phone)
