"""Requests that notify serves.

Import from the submodules. The names here are deprecated: this package was once a single module.
"""

from services.notify.contract.operations.closing import ResolveIncident
from services.notify.contract.operations.contacts import (
    ConfigureContact,
    ListContacts,
    RemoveContact,
    SetContact,
)
from services.notify.contract.operations.deliveries import ListDeliveries, RecordDeliveryStatus
from services.notify.contract.operations.housekeeping import (
    Canary,
    ExportMine,
    ListDeeds,
    ListParked,
    ListTrail,
    ReplayParked,
)
from services.notify.contract.operations.incidents import ListIncidents
from services.notify.contract.operations.news import GetNews, ListNews, PublishNews, WriteNews
from services.notify.contract.operations.on_call import SetOnCall
from services.notify.contract.operations.reporting import ReportEmergency
from services.notify.contract.operations.taking import AcknowledgeIncident

__all__ = [
    "AcknowledgeIncident",
    "Canary",
    "ConfigureContact",
    "ExportMine",
    "GetNews",
    "ListContacts",
    "ListDeeds",
    "ListDeliveries",
    "ListIncidents",
    "ListNews",
    "ListParked",
    "ListTrail",
    "PublishNews",
    "RecordDeliveryStatus",
    "RemoveContact",
    "ReplayParked",
    "ReportEmergency",
    "ResolveIncident",
    "SetContact",
    "SetOnCall",
    "WriteNews",
]
