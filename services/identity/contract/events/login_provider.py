"""Deprecated import path. Use `services.identity.contract.events.sessions`."""

from services.identity.contract.events.sessions import ProviderAccessEnded, ProviderVouched

__all__ = ["ProviderAccessEnded", "ProviderVouched"]
