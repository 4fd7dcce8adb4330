"""Table of contents of notify: every entrypoint, one line each."""

from __future__ import annotations

from services.chassis import housekeeping
from services.chassis.transport import UnitOfWork, expose, expose_features, listen, pump, sweep
from services.chassis.transport.batches import expose_batch
from services.chassis.transport.entrypoints import at_start
from services.notify.contract.operations.housekeeping import (
    Canary,
    ExportMine,
    FollowAuditLog,
    ListActivity,
    ListParked,
    ListTrail,
    ReplayParked,
)
from services.notify.contract.operations.restores import ListFindings
from services.notify.delivery import account_alarms, lanes, paging
from services.notify.delivery import sweeps as delivery_sweeps
from services.notify.delivery.inbound import mailbox
from services.notify.delivery.messages.catalogue import messages
from services.notify.incidents import following
from services.notify.incidents import sweeps as incidents_sweeps
from services.notify.incidents.paging import IncidentPaging
from services.notify.news import sweeps as news_sweeps
from services.notify.notifications.reactions import (
    absences,
    cases,
    documents,
    firms,
    freezes,
    handovers,
    identity,
    mentions,
    opinions,
    people,
    shielding,
)
from services.notify.on_call import sweeps as on_call_sweeps
from services.notify.outages import recording
from services.notify.privacy.personal_data import RECORDS
from services.notify.problem_reports import sweeps as problem_reports_sweeps
from services.notify.public_notices import approval
from services.notify.public_notices import sweeps as public_notices_sweeps
from services.notify.publishing import shut_offs
from services.notify.restores.reactions import on_restore_reviewed
from services.notify.restores.startup import apply_restores
from services.notify.seminars import sweeps as seminars_sweeps
from services.notify.webhooks import reactions as webhooks_reactions
from services.notify.webhooks import sweeps as webhooks_sweeps
from services.notify.webhooks import workers as webhooks_workers

messages()  # an invalid message template prevents startup
paging.register(IncidentPaging())
recording.FOLLOWERS[:] = following.follow_outage, shut_offs.follow_outage


@expose_features(
    "contact_points",
    "delivery",
    "incidents",
    "manual",
    "news",
    "on_call",
    "privacy",
    "problem_reports",
    "publishing",
    "seminars",
    "waiting_work",
    "webhooks",
)
class NotifyService:
    """The notify service: notifications, emergency paging and published content."""

    name = "notify"
    unit_of_work = UnitOfWork()

    apply_restores = at_start(apply_restores)

    batch = expose_batch()
    canary = expose(housekeeping.canary, Canary)
    list_findings = expose(housekeeping.list_findings, ListFindings)
    list_parked = expose(housekeeping.list_parked, ListParked)
    replay_parked = expose(housekeeping.replay_parked, ReplayParked)
    export_mine = expose(RECORDS.export_mine, ExportMine)
    list_activity = expose(RECORDS.list_activity, ListActivity)
    follow_audit_log = expose(RECORDS.follow_audit_log, FollowAuditLog)
    list_trail = expose(RECORDS.list_trail, ListTrail)

    on_code_issued = listen(identity.on_code_issued, ahead=True)
    on_link_issued = listen(identity.on_link_issued, ahead=True)
    on_session_ended = listen(identity.on_session_ended, ahead=True)
    on_firm_link_issued = listen(identity.on_firm_link_issued)
    on_invitation_sent = listen(identity.on_invitation_sent)
    on_person_changed = listen(people.on_person_changed)
    on_person_erased = listen(people.on_person_erased)
    on_utility_configured = listen(identity.on_utility_configured)
    on_restore_reviewed = listen(on_restore_reviewed)
    on_practice_erased = listen(identity.on_practice_erased)
    on_api_key_created = listen(identity.on_api_key_created)
    on_api_key_expiring = listen(identity.on_api_key_expiring)
    on_qualification_decided = listen(identity.on_qualification_decided)
    on_qualification_ending = listen(identity.on_qualification_ending)
    on_account_event = listen(identity.on_account_event, *identity.EVENTS)

    on_firm_registered = listen(firms.on_firm_registered)
    on_firm_approved = listen(firms.on_firm_approved)
    on_firm_rejected = listen(firms.on_firm_rejected)
    on_firm_suspended = listen(firms.on_firm_suspended)
    on_suspension_lifted = listen(firms.on_suspension_lifted)
    on_firm_changed = listen(firms.on_firm_changed)
    on_firm_address_replaced = listen(firms.on_firm_address_replaced)
    on_firm_merged = listen(firms.on_firm_merged)
    on_firm_name_decided = listen(firms.on_firm_name_decided)
    on_firm_professions_decided = listen(firms.on_firm_professions_decided)

    on_case_event = listen(cases.on_case_event, *cases.EVENTS)
    on_deciding_alone_changed = listen(approval.on_deciding_alone_changed)
    on_case_disposed = listen(cases.on_case_disposed)
    on_mail_answer_settled = listen(cases.on_mail_answer_settled)
    on_documentation_owed = listen(cases.on_documentation_owed)
    on_stand_in_began = listen(absences.on_stand_in_began)
    on_opinion_event = listen(opinions.on_opinion_event, *opinions.MESSAGES)
    on_cases_handed_over = listen(handovers.on_cases_handed_over)
    on_colleagues_mentioned = listen(mentions.on_colleagues_mentioned)
    on_freeze_changed = listen(freezes.on_freeze_changed)
    on_exemption_granted = listen(freezes.on_exemption_granted)

    on_access_request_due = listen(documents.on_access_request_due)
    on_document_published = listen(documents.on_document_published)
    on_document_rejected = listen(documents.on_document_rejected)
    on_document_withdrawn = listen(documents.on_document_withdrawn)
    on_text_withheld = listen(shielding.on_text_withheld)
    on_shielding_in_force = listen(shielding.on_shielding_in_force)
    on_photo_accepted = listen(documents.on_photo_accepted)
    on_photo_refused = listen(documents.on_photo_refused)
    on_public_file_inspected = listen(documents.on_public_file_inspected)

    deliver_codes = pump(lanes.deliver_codes, every=5.0, at_once=4)
    deliver_emergencies = pump(lanes.deliver_emergencies, every=2.0, at_once=4)
    deliver_ordinary = pump(lanes.deliver_ordinary, every=5.0, at_once=6)
    deliver_bulk = pump(lanes.deliver_bulk, every=5.0, at_once=2)

    read_inbox = pump(mailbox.read_inbox, every=mailbox.poll_seconds(), at_once=1)

    probe_accounts = at_start(account_alarms.probe_accounts)
    publish_open_outages = at_start(following.publish_open_outages)
    report_account_faults = sweep(account_alarms.report_account_faults, every=15)

    escalate_incidents = sweep(incidents_sweeps.escalate_incidents, every=2)
    send_test_alarm = sweep(incidents_sweeps.send_test_alarm, every=30)
    call_about_notices = sweep(public_notices_sweeps.call_about_notices, every=30)
    alert_subscribers = sweep(public_notices_sweeps.alert_subscribers, every=2)
    purge_unconfirmed_subscriptions = sweep(
        public_notices_sweeps.purge_unconfirmed_subscriptions, every=3600
    )
    announce_coming_shifts = sweep(on_call_sweeps.announce_coming_shifts, every=3600)
    report_blocked_phones = sweep(on_call_sweeps.report_blocked_phones, every=30)
    mail_news = sweep(news_sweeps.mail_news, every=10)
    send_digests = sweep(delivery_sweeps.send_digests, every=30)
    purge_unconfirmed_readers = sweep(news_sweeps.purge_unconfirmed_readers, every=3600)
    remind_of_seminars = sweep(seminars_sweeps.remind_of_seminars, every=600)
    remind_invited_firms = sweep(seminars_sweeps.remind_invited_firms, every=600)
    purge_seminar_guests = sweep(seminars_sweeps.purge_seminar_guests, every=3600)
    purge_issues = sweep(problem_reports_sweeps.purge_issues, every=3600)
    purge_stray_callbacks = sweep(delivery_sweeps.purge_stray_callbacks, every=600)

    on_feed_extended = listen(webhooks_reactions.on_feed_extended)
    deliver_webhooks = pump(webhooks_workers.deliver_webhooks, every=5.0, at_once=12)
    deliver_slow_webhooks = pump(webhooks_workers.deliver_slow_webhooks, every=5.0, at_once=6)
    expire_webhooks = sweep(webhooks_sweeps.expire_webhooks, every=600)
    purge_webhook_deliveries = sweep(webhooks_sweeps.purge_webhook_deliveries, every=3600, pace=1)
