"""Entrypoints of the identity service."""

from __future__ import annotations

from services.chassis import housekeeping
from services.chassis.db import misuse
from services.chassis.transport import UnitOfWork, expose, expose_features, listen, pump, sweep
from services.chassis.transport.batches import expose_batch
from services.chassis.transport.entrypoints import at_start
from services.identity.accounts import reactions as accounts_reactions
from services.identity.accounts import sweeps as accounts_sweeps
from services.identity.api_keys import sweeps as api_keys_sweeps
from services.identity.contract.operations.housekeeping import (
    Canary,
    ListParked,
    ReplayParked,
)
from services.identity.contract.operations.restores import ListFindings
from services.identity.firms import sweeps as firms_sweeps
from services.identity.login import sweeps as login_sweeps
from services.identity.people.caller import ensure_stepped_up
from services.identity.practice import sweeps as practice_sweeps
from services.identity.restores.startup import apply_restores


@expose_features(
    "accounts",
    "api_keys",
    "firms",
    "import_layouts",
    "login",
    "practice",
    "restores",
    "secret_links",
    "utilities",
    "waiting_work",
    check_step_up=ensure_stepped_up,
)
class IdentityService:
    """The nameko service: identity's RPC operations, periodic tasks and event handlers."""

    name = "identity"
    unit_of_work = UnitOfWork()

    apply_restores = at_start(apply_restores)

    batch = expose_batch()
    canary = expose(housekeeping.canary, Canary)
    list_findings = expose(housekeeping.list_findings, ListFindings)
    list_parked = expose(housekeeping.list_parked, ListParked)
    replay_parked = expose(housekeeping.replay_parked, ReplayParked)

    measure_peaks = sweep(misuse.measure_peaks, every=60)
    send_reset_links = sweep(login_sweeps.send_reset_links, every=10)
    expire_sessions = sweep(login_sweeps.expire_sessions, every=15)
    recheck_provider_accounts = pump(login_sweeps.recheck_provider_accounts, every=10)
    warn_of_expiring_keys = sweep(api_keys_sweeps.warn_of_expiring_keys, every=600)
    erase_due = sweep(accounts_sweeps.erase_due, every=60)
    deactivate_inactive = sweep(accounts_sweeps.deactivate_inactive, every=3600)
    publish_marked_people = sweep(accounts_sweeps.publish_marked_people, every=3600)
    look_up_waiting = pump(firms_sweeps.look_up_waiting, every=5)
    publish_marked_firms = at_start(firms_sweeps.publish_marked_firms)
    remind_firms = sweep(firms_sweeps.remind_firms, every=600)
    end_yesterdays_practices = sweep(practice_sweeps.end_yesterdays_practices, every=600)
    erase_ended_practices = sweep(practice_sweeps.erase_ended_practices, every=60)
    remind_of_qualifications = sweep(firms_sweeps.remind_of_qualifications, every=600)

    on_address_bounced = listen(accounts_reactions.on_address_bounced)
    on_contact_point_changed = listen(accounts_reactions.on_contact_point_changed)
    on_roster_changed = listen(accounts_reactions.on_roster_changed)
