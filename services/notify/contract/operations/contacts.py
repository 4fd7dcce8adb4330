"""Requests for contact points."""

from __future__ import annotations

from services.chassis.messages import Command, Edit, Nothing, Query
from services.notify.contract.types.contacts import (
    ContactPoint,
    ContactPoints,
    ContactPurpose,
    NewContactPoint,
)


class ListContacts(Query[ContactPoints]):
    """List a utility's contact points (public)."""

    utility: str


class ConfigureContact(Command[Nothing]):
    """Set a contact point from a configuration file, unless it was set in the portal (system)."""

    utility: str
    contact: NewContactPoint


class SetContact(NewContactPoint, Edit[ContactPoint]):
    """Set a contact point (editor; duty officer or administrator for the duty centre's).

    Raises RoleMissing, ContactUnreachable, EmergencyNumberStays, Overtaken.
    """


class RemoveContact(Command[Nothing]):
    """Remove a contact point (editor).

    Raises RoleMissing, EmergencyNumberStays, ContactNotFound.
    """

    purpose: ContactPurpose
