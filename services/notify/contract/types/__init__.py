"""Types in the requests and replies of notify.

Import from the submodules. The names here are deprecated: this package was once a single module.
"""

from services.notify.contract.types.contacts import (
    ContactPoint,
    ContactPoints,
    ContactPurpose,
    NewContactPoint,
)
from services.notify.contract.types.deliveries import Deliveries, DeliveryRow
from services.notify.contract.types.emergencies import EmergencyReport, Hazard, Place, Reporter
from services.notify.contract.types.incidents import IncidentRow, Incidents, IncidentState
from services.notify.contract.types.news import NewsList, NewsRow, NewsView
from services.notify.contract.types.on_call import OnCall
from services.notify.contract.types.texts import Texts

__all__ = [
    "ContactPoint",
    "ContactPoints",
    "ContactPurpose",
    "Deliveries",
    "DeliveryRow",
    "EmergencyReport",
    "Hazard",
    "IncidentRow",
    "IncidentState",
    "Incidents",
    "NewContactPoint",
    "NewsList",
    "NewsRow",
    "NewsView",
    "OnCall",
    "Place",
    "Reporter",
    "Texts",
]
