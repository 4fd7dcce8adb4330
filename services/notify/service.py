"""Table of contents of notify: every entrypoint, one line each."""

from __future__ import annotations

from services.chassis import housekeeping
from services.chassis.transport import UnitOfWork, expose, listen, pump, sweep
from services.chassis.transport.batches import expose_batch
from services.chassis.transport.entrypoints import at_start
from services.notify.contact_points import operations as contact_points
from services.notify.contract.operations.housekeeping import (
    Canary,
    ExportMine,
    ListActivity,
    ListDeeds,
    ListParked,
    ListTrail,
    ReplayParked,
)
from services.notify.delivery import account_alarms, lanes, paging
from services.notify.delivery import sweeps as delivery_sweeps
from services.notify.delivery.inbound import mailbox
from services.notify.delivery.messages.catalogue import messages
from services.notify.delivery.operations import deliveries, practice, preferences, wording
from services.notify.incidents import sweeps as incidents_sweeps
from services.notify.incidents.operations import (
    acknowledging,
    closing,
    handling,
    joining,
    logbook,
    monitoring,
    on_property,
    reading,
    reporting,
    shift_notes,
    summary,
)
from services.notify.incidents.paging import IncidentPaging
from services.notify.manual import operations as manual
from services.notify.news import sweeps as news_sweeps
from services.notify.news.operations import articles, subscribers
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
)
from services.notify.on_call import sweeps as on_call_sweeps
from services.notify.on_call.operations import escalation, phones, roster, swaps
from services.notify.privacy.personal_data import RECORDS
from services.notify.problem_reports import operations as problem_reports
from services.notify.problem_reports import sweeps as problem_reports_sweeps
from services.notify.public_notices import sweeps as public_notices_sweeps
from services.notify.publishing.operations import public_files, public_notices, subscriptions
from services.notify.seminars import sweeps as seminars_sweeps
from services.notify.seminars.operations import invitations, remarks, seminars, sign_ups
from services.notify.webhooks import operations as webhooks
from services.notify.webhooks import reactions as webhooks_reactions
from services.notify.webhooks import sweeps as webhooks_sweeps
from services.notify.webhooks import workers as webhooks_workers

messages()  # an invalid message template prevents startup
paging.register(IncidentPaging())


class NotifyService:
    """The notify service: notifications, emergency paging and published content."""

    name = "notify"
    unit_of_work = UnitOfWork()

    batch = expose_batch()
    canary = expose(housekeeping.canary, Canary, open_to="public")
    list_parked = expose(housekeeping.list_parked, ListParked, open_to="staff")
    replay_parked = expose(housekeeping.replay_parked, ReplayParked, open_to="staff")
    export_mine = expose(RECORDS.export_mine, ExportMine, open_to=("firm", "staff"))
    list_activity = expose(RECORDS.list_activity, ListActivity, open_to=("firm", "staff"))
    list_deeds = expose(RECORDS.list_deeds, ListDeeds, open_to=("firm", "staff"))  # deprecated
    list_trail = expose(RECORDS.list_trail, ListTrail, open_to="staff")

    report_emergency = expose(reporting.report_emergency, open_to="public")
    write_down_report = expose(reporting.write_down_report, open_to="staff")
    follow_report = expose(reporting.follow_report, open_to="public")
    send_status_link = expose(reporting.send_status_link, open_to="public")
    keep_recording = expose(reporting.keep_recording, open_to="public")
    acknowledge_incident = expose(
        acknowledging.acknowledge_incident, open_to=("public", "staff", "system")
    )
    acknowledge_by_text = expose(acknowledging.acknowledge_by_text, open_to="public")
    hear_incident = expose(acknowledging.hear_incident, open_to="public")
    pass_on_incident = expose(acknowledging.pass_on_incident, open_to="public")
    take_over_incident = expose(acknowledging.take_over_incident, open_to="staff")
    ask_colleague = expose(acknowledging.ask_colleague, open_to="staff")
    ring_next = expose(acknowledging.ring_next, open_to="staff")
    join_incidents = expose(joining.join_incidents, open_to="staff")
    part_incident = expose(joining.part_incident, open_to="staff")
    write_shift_note = expose(shift_notes.write_shift_note, open_to="staff")
    list_shift_notes = expose(shift_notes.list_shift_notes, open_to="staff")
    resolve_incident = expose(closing.resolve_incident, open_to="staff")
    resolve_source = expose(closing.resolve_source, open_to="staff")
    reopen_incident = expose(closing.reopen_incident, open_to="staff")
    list_incidents = expose(reading.list_incidents, open_to="staff")
    get_incident = expose(reading.get_incident, open_to="staff")
    list_property_incidents = expose(
        on_property.list_property_incidents, open_to="staff", autocommit=True
    )
    record_step = expose(handling.record_step, open_to="staff")
    write_incident_log = expose(handling.write_incident_log, open_to="staff")
    remove_photo = expose(handling.remove_photo, open_to="staff")
    describe_incident = expose(handling.describe_incident, open_to="staff")
    read_logbook = expose(logbook.read_logbook, open_to="staff")
    count_incidents = expose(logbook.count_incidents, open_to="staff")
    summarise_incidents = expose(summary.summarise_incidents, open_to="staff")

    get_on_call = expose(phones.get_on_call, open_to="staff")
    set_on_call = expose(phones.set_on_call, open_to=("staff", "system"))
    ask_test_call = expose(phones.ask_test_call, open_to="staff")
    list_rosters = expose(roster.list_rosters, open_to="staff")
    list_own_shifts = expose(roster.list_own_shifts, open_to="staff")
    set_rotation = expose(roster.set_rotation, open_to="staff")
    remove_rotation = expose(roster.remove_rotation, open_to="staff")
    make_override = expose(roster.make_override, open_to="staff")
    remove_override = expose(roster.remove_override, open_to="staff")
    ask_swap = expose(swaps.ask_swap, open_to="staff")
    answer_swap = expose(swaps.answer_swap, open_to="staff")
    list_escalation_plans = expose(escalation.list_escalation_plans, open_to="staff")
    set_escalation_plan = expose(escalation.set_escalation_plan, open_to="staff")

    check_watch = expose(monitoring.check_watch, open_to="public")
    record_delivery_status = expose(deliveries.record_delivery_status, open_to="public")
    list_deliveries = expose(deliveries.list_deliveries, open_to="staff")
    list_failed_deliveries = expose(deliveries.list_failed_deliveries, open_to="staff")
    resend_delivery = expose(deliveries.resend_delivery, open_to="staff")
    list_messages = expose(deliveries.list_messages, open_to="staff")
    get_message_wording = expose(wording.get_message_wording, open_to="staff")
    preview_message_wording = expose(wording.preview_message_wording, open_to="staff")
    save_message_wording = expose(wording.save_message_wording, open_to="staff")
    restore_message_wording = expose(wording.restore_message_wording, open_to="staff")
    preview_message = expose(deliveries.preview_message, open_to="staff")
    list_practice_messages = expose(practice.list_practice_messages, open_to=("firm", "staff"))
    check_channels = expose(deliveries.check_channels, open_to="staff")

    list_news = expose(articles.list_news, open_to=("public", "firm", "staff"))
    get_news = expose(articles.get_news, open_to=("public", "firm", "staff"))
    write_news = expose(articles.write_news, open_to="staff")
    publish_news = expose(articles.publish_news, open_to="staff")
    withdraw_news = expose(articles.withdraw_news, open_to="staff")

    get_preferences = expose(preferences.get_preferences, open_to=("firm", "staff"))
    set_preferences = expose(preferences.set_preferences, open_to=("firm", "staff"))
    mute_case = expose(preferences.mute_case, open_to=("firm", "staff"))

    ask_for_news = expose(subscribers.ask_for_news, open_to=("public", "firm", "staff"))
    confirm_news = expose(subscribers.confirm_news, open_to=("public", "firm", "staff"))
    end_news = expose(subscribers.end_news, open_to=("public", "firm", "staff"))
    count_news_readers = expose(subscribers.count_news_readers, open_to="staff")

    get_public_file = expose(public_files.get_public_file, open_to="staff")
    put_picture = expose(public_files.put_picture, open_to="staff")
    put_attachment = expose(public_files.put_attachment, open_to="staff")
    remove_public_file = expose(public_files.remove_public_file, open_to="staff")

    list_public_notices = expose(
        public_notices.list_public_notices, open_to=("public", "firm", "staff")
    )
    get_public_notice = expose(
        public_notices.get_public_notice, open_to=("public", "firm", "staff")
    )
    write_public_notice = expose(public_notices.write_public_notice, open_to="staff")
    publish_public_notice = expose(public_notices.publish_public_notice, open_to="staff")
    discard_public_notice = expose(public_notices.discard_public_notice, open_to="staff")
    get_order_notice = expose(public_notices.get_order_notice, open_to="staff")
    subscribe_to_address = expose(
        subscriptions.subscribe_to_address, open_to=("public", "firm", "staff")
    )
    confirm_subscription = expose(
        subscriptions.confirm_subscription, open_to=("public", "firm", "staff")
    )
    end_subscriptions = expose(subscriptions.end_subscriptions, open_to=("public", "firm", "staff"))

    list_seminars = expose(seminars.list_seminars, open_to=("public", "firm", "staff"))
    get_seminar = expose(seminars.get_seminar, open_to=("public", "firm", "staff"))
    write_seminar = expose(seminars.write_seminar, open_to="staff")
    publish_seminar = expose(seminars.publish_seminar, open_to="staff")
    thank_for_seminar = expose(seminars.thank_for_seminar, open_to="staff")
    give_feedback = expose(remarks.give_feedback, open_to="firm")
    list_remarks = expose(remarks.list_remarks, open_to="staff")
    answer_remark = expose(remarks.answer_remark, open_to="staff")
    call_off_seminar = expose(seminars.call_off_seminar, open_to="staff")
    invite_to_seminar = expose(invitations.invite_to_seminar, open_to="staff")
    get_seminar_mail = expose(invitations.get_seminar_mail, open_to="firm")
    choose_seminar_mail = expose(invitations.choose_seminar_mail, open_to="firm")
    end_seminar_mail = expose(invitations.end_seminar_mail, open_to=("public", "firm", "staff"))
    record_attendance = expose(sign_ups.record_attendance, open_to="staff")
    sign_up_for_seminar = expose(sign_ups.sign_up_for_seminar, open_to="firm")
    withdraw_sign_up = expose(sign_ups.withdraw_sign_up, open_to="firm")
    list_own_seminars = expose(sign_ups.list_own_seminars, open_to="firm")
    list_sign_ups = expose(sign_ups.list_sign_ups, open_to="staff")

    list_manual_chapters = expose(manual.list_manual_chapters, open_to=("public", "firm", "staff"))
    note_manual_question = expose(manual.note_manual_question, open_to=("public", "firm", "staff"))
    list_manual_versions = expose(manual.list_manual_versions, open_to="staff")
    write_manual_chapter = expose(manual.write_manual_chapter, open_to="staff")
    drop_manual_chapter = expose(manual.drop_manual_chapter, open_to="staff")
    list_manual_questions = expose(manual.list_manual_questions, open_to="staff")
    settle_manual_question = expose(manual.settle_manual_question, open_to="staff")
    report_issue = expose(problem_reports.report_issue, open_to=("public", "firm", "staff"))
    follow_issue = expose(problem_reports.follow_issue, open_to=("public", "firm", "staff"))
    list_issues = expose(problem_reports.list_issues, open_to="staff")
    get_issue = expose(problem_reports.get_issue, open_to="staff")
    settle_issue = expose(problem_reports.settle_issue, open_to="staff")
    join_issues = expose(problem_reports.join_issues, open_to="staff")
    publish_issue = expose(problem_reports.publish_issue, open_to="staff")
    list_known_issues = expose(
        problem_reports.list_known_issues, open_to=("public", "firm", "staff")
    )

    list_contacts = expose(contact_points.list_contacts, open_to=("public", "firm", "staff"))
    configure_contact = expose(contact_points.configure_contact, open_to="system")
    set_contact = expose(contact_points.set_contact, open_to="staff")
    remove_contact = expose(contact_points.remove_contact, open_to="staff")

    on_code_issued = listen(identity.on_code_issued, ahead=True)
    on_link_issued = listen(identity.on_link_issued, ahead=True)
    on_session_ended = listen(identity.on_session_ended, ahead=True)
    on_firm_link_issued = listen(identity.on_firm_link_issued)
    on_invitation_sent = listen(identity.on_invitation_sent)
    on_person_changed = listen(identity.on_person_changed)
    on_person_erased = listen(identity.on_person_erased)
    on_utility_configured = listen(identity.on_utility_configured)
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
    on_firm_merged = listen(firms.on_firm_merged)
    on_firm_name_decided = listen(firms.on_firm_name_decided)
    on_firm_professions_decided = listen(firms.on_firm_professions_decided)

    on_case_event = listen(cases.on_case_event, *cases.EVENTS)
    on_case_disposed = listen(cases.on_case_disposed)
    on_mail_answer_settled = listen(cases.on_mail_answer_settled)
    on_documentation_owed = listen(cases.on_documentation_owed)
    on_stand_in_began = listen(absences.on_stand_in_began)
    on_opinion_event = listen(opinions.on_opinion_event, *opinions.MESSAGES)
    on_cases_handed_over = listen(handovers.on_cases_handed_over)
    on_colleagues_mentioned = listen(mentions.on_colleagues_mentioned)
    on_freeze_changed = listen(freezes.on_freeze_changed)
    on_exemption_granted = listen(freezes.on_exemption_granted)

    on_document_published = listen(documents.on_document_published)
    on_document_rejected = listen(documents.on_document_rejected)
    on_document_withdrawn = listen(documents.on_document_withdrawn)
    on_photo_accepted = listen(documents.on_photo_accepted)
    on_photo_refused = listen(documents.on_photo_refused)
    on_public_file_inspected = listen(documents.on_public_file_inspected)

    deliver_codes = pump(lanes.deliver_codes, every=5.0, at_once=4)
    deliver_emergencies = pump(lanes.deliver_emergencies, every=2.0, at_once=4)
    deliver_ordinary = pump(lanes.deliver_ordinary, every=5.0, at_once=6)
    deliver_bulk = pump(lanes.deliver_bulk, every=5.0, at_once=2)

    read_inbox = pump(mailbox.read_inbox, every=mailbox.poll_seconds(), at_once=1)

    probe_accounts = at_start(account_alarms.probe_accounts)
    report_account_faults = sweep(account_alarms.report_account_faults, every=15)

    escalate_incidents = sweep(incidents_sweeps.escalate_incidents, every=2)
    try_the_alarm = sweep(incidents_sweeps.try_the_alarm, every=30)
    ring_for_notices = sweep(public_notices_sweeps.ring_for_notices, every=30)
    alert_subscribers = sweep(public_notices_sweeps.alert_subscribers, every=5)
    purge_unconfirmed_subscriptions = sweep(
        public_notices_sweeps.purge_unconfirmed_subscriptions, every=3600
    )
    tell_coming_shifts = sweep(on_call_sweeps.tell_coming_shifts, every=3600)
    mail_news = sweep(news_sweeps.mail_news, every=10)
    send_digests = sweep(delivery_sweeps.send_digests, every=30)
    forget_unconfirmed_readers = sweep(news_sweeps.forget_unconfirmed_readers, every=3600)
    remind_of_seminars = sweep(seminars_sweeps.remind_of_seminars, every=600)
    remind_invited_firms = sweep(seminars_sweeps.remind_invited_firms, every=600)
    forget_seminar_guests = sweep(seminars_sweeps.forget_seminar_guests, every=3600)
    forget_issues = sweep(problem_reports_sweeps.forget_issues, every=3600)
    forget_stray_callbacks = sweep(delivery_sweeps.forget_stray_callbacks, every=600)

    create_webhook = expose(webhooks.create_webhook, open_to=("firm", "staff"))
    list_webhooks = expose(webhooks.list_webhooks, open_to=("firm", "staff"))
    get_webhook = expose(webhooks.get_webhook, open_to=("firm", "staff"))
    delete_webhook = expose(webhooks.delete_webhook, open_to=("firm", "staff"))
    pause_webhook = expose(webhooks.pause_webhook, open_to=("firm", "staff"))
    resume_webhook = expose(webhooks.resume_webhook, open_to=("firm", "staff"))
    rotate_webhook_secret = expose(webhooks.rotate_webhook_secret, open_to=("firm", "staff"))
    send_webhook_test = expose(webhooks.send_webhook_test, open_to=("firm", "staff"))
    replay_webhook = expose(webhooks.replay_webhook, open_to=("firm", "staff"))
    list_webhook_deliveries = expose(webhooks.list_webhook_deliveries, open_to=("firm", "staff"))
    on_feed_extended = listen(webhooks_reactions.on_feed_extended)
    deliver_webhooks = pump(webhooks_workers.deliver_webhooks, every=5.0, at_once=12)
    deliver_slow_webhooks = pump(webhooks_workers.deliver_slow_webhooks, every=5.0, at_once=6)
    expire_webhooks = sweep(webhooks_sweeps.expire_webhooks, every=600)
    purge_webhook_deliveries = sweep(webhooks_sweeps.purge_webhook_deliveries, every=3600, pace=1)
