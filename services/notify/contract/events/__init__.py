"""Events that notify publishes.

Import from the submodules. The names here are deprecated: this package was once a single module.
"""

from services.notify.contract.events.contacts import AddressBounced, ContactPointChanged
from services.notify.contract.events.incidents import (
    IncidentAcknowledged,
    IncidentReported,
    IncidentResolved,
    PageAccepted,
)
from services.notify.contract.events.news import NewsPublished
from services.notify.contract.events.on_call import OnCallChanged

__all__ = [
    "AddressBounced",
    "ContactPointChanged",
    "IncidentAcknowledged",
    "IncidentReported",
    "IncidentResolved",
    "NewsPublished",
    "OnCallChanged",
    "PageAccepted",
]
