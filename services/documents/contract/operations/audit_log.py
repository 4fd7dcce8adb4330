"""The request for the feed of audit log entries."""

from __future__ import annotations

from services.chassis.messages.trail import FollowAuditLogRequest


class FollowAuditLog(FollowAuditLogRequest):
    """Follow the documents service's audit log."""
