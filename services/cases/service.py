"""Entrypoints of the cases service: request handlers, event handlers and periodic tasks, one per
line.
"""

from __future__ import annotations

from services.cases.appeals import operations as appeals
from services.cases.case_rules import operations as case_rules
from services.cases.case_types import startup
from services.cases.case_types.operations import catalogue, publishing, type_drafts, utility_rules
from services.cases.completion import sweeps as completion_sweeps
from services.cases.completion.operations import as_built, completion, duties
from services.cases.completion.operations import letter as completion_letter
from services.cases.contract.operations.housekeeping import Canary, ListParked, ReplayParked
from services.cases.contract.operations.privacy import (
    ExportMine,
    ListActivity,
    ListDeeds,
    ListTrail,
)
from services.cases.decisions import sweeps as decisions_sweeps
from services.cases.decisions.operations import absences, corrected_decisions, decisions, endings
from services.cases.deficiencies import sweeps as deficiencies_sweeps
from services.cases.deficiencies.operations import deficiencies, sent_letters, supplement_case
from services.cases.disposal import reactions as disposal
from services.cases.drafts import sweeps as drafts_sweeps
from services.cases.drafts.operations import create_case, drafts, files, submit_case
from services.cases.feed import operations as feed
from services.cases.feed import sweeps as feed_sweeps
from services.cases.fees import operations as fees
from services.cases.firm_requests import sweeps as firm_requests_sweeps
from services.cases.firm_requests.operations import more_time, own_requests, takeovers
from services.cases.freezes import sweeps as freezes_sweeps
from services.cases.freezes.operations import exemptions, freezes
from services.cases.journal import sweeps as journal_sweeps
from services.cases.legacy_import import operations as legacy_import
from services.cases.legacy_import import sweeps as legacy_import_sweeps
from services.cases.map_layers import sweeps as map_layers_sweeps
from services.cases.map_layers.operations import layers
from services.cases.map_layers.operations import reading as layer_reading
from services.cases.messages import operations as messages
from services.cases.messages import sweeps as messages_sweeps
from services.cases.opinions import sweeps as opinions_sweeps
from services.cases.opinions.operations import opinions, units
from services.cases.orders.operations import calendar, order_rules, orders, urgent_orders
from services.cases.parties.operations import corrections, parties, transfer_case
from services.cases.properties import operations as properties
from services.cases.reports import operations as reports
from services.cases.reports import sweeps as reports_sweeps
from services.cases.search import sweeps as search_sweeps
from services.cases.search.operations import context, jobs, maps, overview, queue, reading
from services.cases.sites import operations as sites
from services.cases.standard_texts import operations as standard_texts
from services.cases.store.own_data import RECORDS
from services.cases.updates import sweeps as updates_sweeps
from services.cases.updates.reactions import documents, identity, notify, shielding
from services.cases.zones.operations import handling, zones
from services.chassis import housekeeping
from services.chassis.transport.batches import expose_batch
from services.chassis.transport.entrypoints import at_start, expose, listen, sweep
from services.chassis.transport.unit_of_work import UnitOfWork
from services.documents.contract.events import DocumentShielded, ShieldingLifted


class CasesService:
    """The nameko service for case types, cases, case messages, work orders, zones and freeze
    windows.
    """

    name = "cases"
    unit_of_work = UnitOfWork()

    publish_catalogue = at_start(startup.publish_catalogue)

    batch = expose_batch()
    canary = expose(housekeeping.canary, Canary, open_to="public")
    list_parked = expose(housekeeping.list_parked, ListParked, open_to="staff")
    replay_parked = expose(housekeeping.replay_parked, ReplayParked, open_to="staff")
    export_mine = expose(RECORDS.export_mine, ExportMine, open_to=("firm", "staff"))
    list_activity = expose(RECORDS.list_activity, ListActivity, open_to=("firm", "staff"))
    list_deeds = expose(RECORDS.list_deeds, ListDeeds, open_to=("firm", "staff"))  # deprecated
    list_trail = expose(RECORDS.list_trail, ListTrail, open_to="staff")

    list_case_types = expose(catalogue.list_case_types, open_to="public", autocommit=True)
    get_case_type = expose(catalogue.get_case_type, open_to="public")
    find_old_form = expose(catalogue.find_old_form, open_to="public")
    configure_catalogue = expose(catalogue.configure_catalogue, open_to=("staff", "system"))

    list_type_versions = expose(publishing.list_type_versions, open_to="staff")
    get_type_source = expose(publishing.get_type_source, open_to="staff")
    check_type_version = expose(publishing.check_type_version, open_to="staff")
    publish_type_version = expose(publishing.publish_type_version, open_to="staff")
    renew_draft = expose(publishing.renew_draft, open_to="firm")

    list_type_drafts = expose(type_drafts.list_type_drafts, open_to="staff")
    get_shared_parts = expose(type_drafts.get_shared_parts, open_to="staff")
    export_type_draft = expose(type_drafts.export_type_draft, open_to="staff")
    get_type_draft = expose(type_drafts.get_type_draft, open_to="staff")
    start_type_draft = expose(type_drafts.start_type_draft, open_to="staff")
    save_type_draft = expose(type_drafts.save_type_draft, open_to="staff")
    discard_type_draft = expose(type_drafts.discard_type_draft, open_to="staff")
    try_type_draft = expose(type_drafts.try_type_draft, open_to="staff")
    publish_type_draft = expose(type_drafts.publish_type_draft, open_to="staff")

    get_prefilled_answers = expose(create_case.get_prefilled_answers, open_to="firm")
    create_case = expose(create_case.create_case, open_to="firm")
    save_form = expose(drafts.save_form, open_to="firm")
    compare_draft = expose(drafts.compare_draft, open_to="firm")
    list_draft_versions = expose(drafts.list_draft_versions, open_to="firm")
    restore_draft = expose(drafts.restore_draft, open_to="firm")
    check_case = expose(drafts.check_case, open_to="firm")
    delete_draft = expose(drafts.delete_draft, open_to="firm")
    submit_case = expose(submit_case.submit_case, open_to="firm")
    withdraw_case = expose(drafts.withdraw_case, open_to="firm")
    supplement_case = expose(supplement_case.supplement_case, open_to="firm")

    get_case = expose(reading.get_case, open_to=("firm", "staff"), autocommit=True)
    list_cases = expose(reading.list_cases, open_to=("firm", "staff"), autocommit=True)
    get_submissions = expose(deficiencies.get_submissions, open_to=("firm", "staff"))
    get_case_map = expose(maps.get_case_map, open_to=("firm", "staff"))
    list_work_nearby = expose(sites.list_work_nearby, open_to=("staff",), autocommit=True)
    get_timeline = expose(reading.get_timeline, open_to=("firm", "staff"), autocommit=True)
    read_feed = expose(feed.read_feed, open_to=("firm", "staff"), autocommit=True)
    export_cases = expose(overview.export_cases, open_to=("firm", "staff"))
    list_jobs = expose(jobs.list_jobs, open_to="firm")
    get_overview = expose(overview.get_overview, open_to="firm", autocommit=True)
    list_usual_types = expose(overview.list_usual_types, open_to="firm", autocommit=True)
    list_fitters = expose(overview.list_fitters, open_to="firm", autocommit=True)
    count_cases = expose(overview.count_cases, open_to="staff")  # deprecated
    get_queue_counts = expose(queue.get_queue_counts, open_to="staff", autocommit=True)
    get_queue_options = expose(queue.get_queue_options, open_to="staff", autocommit=True)
    choose_queue_columns = expose(queue.choose_queue_columns, open_to="staff")
    mark_case_seen = expose(overview.mark_case_seen, open_to=("firm", "staff"))
    list_views = expose(overview.list_views, open_to=("firm", "staff"), autocommit=True)
    save_view = expose(overview.save_view, open_to=("firm", "staff"))
    drop_view = expose(overview.drop_view, open_to=("firm", "staff"))

    list_cases_on_property = expose(
        context.list_cases_on_property, open_to="staff", autocommit=True
    )
    get_property_history = expose(
        properties.get_property_history, open_to=("firm", "staff"), autocommit=True
    )
    report_presence = expose(context.report_presence, open_to="staff")

    list_colleagues = expose(messages.list_colleagues, open_to="staff", autocommit=True)
    list_messages = expose(messages.list_messages, open_to=("firm", "staff"), autocommit=True)
    send_message = expose(messages.send_message, open_to=("firm", "staff"))
    settle_question = expose(messages.settle_question, open_to="staff")
    read_messages = expose(messages.read_messages, open_to=("firm", "staff"))
    attach_file = expose(files.attach_file, open_to="firm")
    remove_file = expose(files.remove_file, open_to=("firm", "staff"))

    invite_party = expose(parties.invite_party, open_to="firm")
    list_invitations = expose(parties.list_invitations, open_to="firm")
    answer_invitation = expose(parties.answer_invitation, open_to="firm")
    end_party = expose(parties.end_party, open_to="firm")
    set_own_reference = expose(parties.set_own_reference, open_to="firm")
    take_contact = expose(parties.take_contact, open_to="firm")
    transfer_case = expose(transfer_case.transfer_case, open_to="staff")
    list_former_cases = expose(parties.list_former_cases, open_to="firm")
    get_rules = expose(utility_rules.get_rules, open_to="public")
    set_rules = expose(utility_rules.set_rules, open_to=("staff", "system"))

    request_more_time = expose(more_time.request_more_time, open_to="firm")
    answer_time_request = expose(more_time.answer_time_request, open_to="staff")
    list_time_requests = expose(more_time.list_time_requests, open_to="staff")
    request_takeover = expose(takeovers.request_takeover, open_to="firm")
    answer_takeover = expose(takeovers.answer_takeover, open_to="firm")
    withdraw_firm_request = expose(own_requests.withdraw_firm_request, open_to="firm")
    list_firm_requests = expose(own_requests.list_firm_requests, open_to="firm", autocommit=True)

    assign_case = expose(handling.assign_case, open_to="staff")
    assign_cases = expose(handling.assign_cases, open_to="staff")
    request_information = expose(deficiencies.request_information, open_to="staff")
    preview_information_request = expose(deficiencies.preview_information_request, open_to="staff")
    prepare_letter = expose(deficiencies.prepare_letter, open_to="staff")
    prepare_from_checklist = expose(deficiencies.prepare_from_checklist, open_to="staff")
    send_letter = expose(deficiencies.send_letter, open_to="staff")
    add_to_letter = expose(sent_letters.add_to_letter, open_to="staff")
    preview_addition = expose(sent_letters.preview_addition, open_to="staff")
    waive_items = expose(sent_letters.waive_items, open_to="staff")
    withdraw_letter = expose(sent_letters.withdraw_letter, open_to="staff")
    set_answer_date = expose(sent_letters.set_answer_date, open_to="staff")
    accept_supplement = expose(sent_letters.accept_supplement, open_to="staff")
    propose_decision = expose(decisions.propose_decision, open_to="staff")
    preview_proposal = expose(decisions.preview_proposal, open_to="staff")
    decline_proposal = expose(decisions.decline_proposal, open_to="staff")
    take_back_proposal = expose(decisions.take_back_proposal, open_to="staff")
    decide_case = expose(decisions.decide_case, open_to="staff")
    preview_decision = expose(decisions.preview_decision, open_to="staff")
    correct_decision = expose(corrected_decisions.correct_decision, open_to="staff")
    preview_correction = expose(corrected_decisions.preview_correction, open_to="staff")
    answer_statement = expose(decisions.answer_statement, open_to="staff")
    preview_statement = expose(decisions.preview_statement, open_to="staff")

    list_standard_texts = expose(standard_texts.list_standard_texts, open_to="staff")
    get_standard_text = expose(standard_texts.get_standard_text, open_to="staff")
    add_standard_text = expose(standard_texts.add_standard_text, open_to="staff")
    change_standard_text = expose(standard_texts.change_standard_text, open_to="staff")
    retire_standard_text = expose(standard_texts.retire_standard_text, open_to="staff")
    restore_standard_text = expose(standard_texts.restore_standard_text, open_to="staff")
    get_case_texts = expose(standard_texts.get_case_texts, open_to="staff")

    extend_case = expose(endings.extend_case, open_to="staff")
    close_case = expose(endings.close_case, open_to="staff")
    close_unanswered = expose(deficiencies.close_unanswered, open_to="staff")
    preview_closing = expose(deficiencies.preview_closing, open_to="staff")
    close_unanswered_cases = expose(deficiencies.close_unanswered_cases, open_to="staff")
    list_unanswered = expose(deficiencies.list_unanswered, open_to="staff")
    get_deficiency_statistics = expose(deficiencies.get_deficiency_statistics, open_to="staff")
    accept_notice = expose(endings.accept_notice, open_to="staff")
    reopen_notice = expose(endings.reopen_notice, open_to="staff")
    reopen_case = expose(endings.reopen_case, open_to="staff")
    report_start = expose(endings.report_start, open_to="firm")

    place_order = expose(orders.place_order, open_to="firm")
    register_urgent_order = expose(urgent_orders.register_urgent_order, open_to="staff")
    list_order_days = expose(orders.list_order_days, open_to=("firm", "staff"))
    get_calendar = expose(calendar.get_calendar, open_to=("firm", "staff"), autocommit=True)
    list_orders = expose(orders.list_orders, open_to=("firm", "staff"))
    get_order = expose(orders.get_order, open_to=("firm", "staff"))
    change_order = expose(orders.change_order, open_to="firm")
    cancel_order = expose(orders.cancel_order, open_to="firm")
    report_told = expose(orders.report_told, open_to="firm")
    accept_order = expose(orders.accept_order, open_to="staff")
    move_order = expose(orders.move_order, open_to="staff")
    reject_order = expose(orders.reject_order, open_to="staff")
    start_order = expose(orders.start_order, open_to="staff")
    complete_order = expose(orders.complete_order, open_to="staff")
    report_fault = expose(orders.report_fault, open_to="staff")
    reopen_order = expose(orders.reopen_order, open_to="staff")
    postpone_order = expose(orders.postpone_order, open_to="staff")
    report_wasted_trip = expose(orders.report_wasted_trip, open_to="staff")

    list_map_layers = expose(layers.list_map_layers, open_to="staff")
    start_layer_import = expose(layers.start_layer_import, open_to="staff")
    add_layer_objects = expose(layers.add_layer_objects, open_to="staff")
    finish_layer_import = expose(layers.finish_layer_import, open_to="staff")
    save_wms_layer = expose(layers.save_wms_layer, open_to="staff")
    remove_map_layer = expose(layers.remove_map_layer, open_to="staff")
    get_layer_map = expose(layer_reading.get_layer_map, open_to="staff", autocommit=True)
    get_wms_access = expose(layer_reading.get_wms_access, open_to="staff", autocommit=True)
    get_case_pipes = expose(layer_reading.get_case_pipes, open_to="firm")
    get_case_picture_access = expose(layer_reading.get_case_picture_access, open_to="firm")

    get_price_list = expose(fees.get_price_list, open_to="staff")
    add_price = expose(fees.add_price, open_to="staff")
    remove_price = expose(fees.remove_price, open_to="staff")
    get_invoice_basis = expose(fees.get_invoice_basis, open_to="staff")
    waive_invoice_line = expose(fees.waive_invoice_line, open_to="staff")
    get_order_rules = expose(order_rules.get_order_rules, open_to=("firm", "staff"))
    set_order_rules = expose(order_rules.set_order_rules, open_to="staff")

    get_as_built_basis = expose(as_built.get_as_built_basis, open_to=("firm", "staff"))
    get_checklist = expose(completion.get_checklist, open_to=("firm", "staff"))
    list_owed_documentation = expose(completion.list_owed_documentation, open_to=("firm", "staff"))
    list_unchecked_documentation = expose(completion.list_unchecked_documentation, open_to="staff")
    deliver_item = expose(completion.deliver_item, open_to="firm")
    take_back_file = expose(completion.take_back_file, open_to="firm")
    check_item = expose(completion.check_item, open_to="staff")
    deliver_completion = expose(completion.deliver_completion, open_to="firm")
    deliver_final_documentation = expose(completion.deliver_final_documentation, open_to="firm")
    return_documentation = expose(completion.return_documentation, open_to="staff")
    approve_documentation = expose(completion.approve_documentation, open_to="staff")
    order_completion_letter = expose(completion_letter.order_completion_letter, open_to="firm")

    list_duties = expose(duties.list_duties, open_to=("firm", "staff"))
    answer_duty = expose(duties.answer_duty, open_to="firm")

    appeal_decision = expose(appeals.appeal_decision, open_to="firm")
    withdraw_appeal = expose(appeals.withdraw_appeal, open_to="firm")
    admit_appeal = expose(appeals.admit_appeal, open_to="staff")
    reject_appeal = expose(appeals.reject_appeal, open_to="staff")
    prepare_appeal = expose(appeals.prepare_appeal, open_to="staff")
    preview_appeal_letter = expose(appeals.preview_appeal_letter, open_to="staff")
    send_on_appeal = expose(appeals.send_on_appeal, open_to="staff")
    overturn_decision = expose(appeals.overturn_decision, open_to="staff")
    uphold_decision = expose(appeals.uphold_decision, open_to="staff")

    get_case_report = expose(reports.get_case_report, open_to="staff")
    get_case_timings = expose(reports.get_case_timings, open_to=("firm", "staff"))

    list_absences = expose(absences.list_absences, open_to="staff")
    add_absence = expose(absences.add_absence, open_to="staff")
    end_absence = expose(absences.end_absence, open_to="staff")

    plan_freeze = expose(freezes.plan_freeze, open_to="staff")
    change_freeze = expose(freezes.change_freeze, open_to="staff")
    move_freeze = expose(freezes.move_freeze, open_to="staff")  # deprecated
    grant_exemption = expose(exemptions.grant_exemption, open_to="staff")
    revoke_exemption = expose(exemptions.revoke_exemption, open_to="staff")
    list_freezes = expose(freezes.list_freezes, open_to="staff")
    get_notices = expose(freezes.get_notices, open_to="public")

    list_zones = expose(zones.list_zones, open_to="staff", autocommit=True)
    get_service_area = expose(zones.get_service_area, open_to=("public", "firm", "staff"))
    set_zone = expose(zones.set_zone, open_to="staff")
    set_zone_contact = expose(zones.set_zone_contact, open_to="staff")
    route_case = expose(zones.route_case, open_to="staff")
    list_caseworkers = expose(zones.list_caseworkers, open_to="staff", autocommit=True)
    configure_zone = expose(handling.configure_zone, open_to="system")

    list_case_rules = expose(case_rules.list_case_rules, open_to="staff")
    list_case_rule_versions = expose(case_rules.list_case_rule_versions, open_to="staff")
    add_case_rule = expose(case_rules.add_case_rule, open_to="staff")
    set_case_rule = expose(case_rules.set_case_rule, open_to="staff")
    switch_case_rule = expose(case_rules.switch_case_rule, open_to="staff")
    reorder_case_rule = expose(case_rules.reorder_case_rule, open_to="staff")
    delete_case_rule = expose(case_rules.delete_case_rule, open_to="staff")

    list_units = expose(units.list_units, open_to="staff")
    add_unit = expose(units.add_unit, open_to="staff")
    set_unit = expose(units.set_unit, open_to="staff")
    delete_unit = expose(units.delete_unit, open_to="staff")
    request_opinion = expose(opinions.request_opinion, open_to="staff")
    answer_opinion = expose(opinions.answer_opinion, open_to="staff")
    withdraw_opinion_request = expose(opinions.withdraw_opinion_request, open_to="staff")
    list_waiting_opinions = expose(opinions.list_waiting_opinions, open_to="staff")
    count_waiting_opinions = expose(opinions.count_waiting_opinions, open_to="staff")

    list_firm_people = expose(corrections.list_firm_people, open_to="staff")
    replace_contact = expose(corrections.replace_contact, open_to="staff")
    correct_party = expose(corrections.correct_party, open_to="staff")

    stage_legacy_cases = expose(legacy_import.stage_legacy_cases, open_to="staff")
    get_legacy_columns = expose(legacy_import.get_legacy_columns, open_to="staff")
    get_legacy_import = expose(legacy_import.get_legacy_import, open_to="staff")
    list_legacy_rows = expose(legacy_import.list_legacy_rows, open_to="staff")
    mend_legacy_row = expose(legacy_import.mend_legacy_row, open_to="staff")
    explain_legacy_word = expose(legacy_import.explain_legacy_word, open_to="staff")
    bring_over_legacy_cases = expose(legacy_import.bring_over_legacy_cases, open_to="staff")
    discard_legacy_rows = expose(legacy_import.discard_legacy_rows, open_to="staff")

    on_document_uploaded = listen(documents.on_document_uploaded)
    on_document_accepted = listen(documents.on_document_accepted)
    on_document_rejected = listen(documents.on_document_rejected)
    on_document_published = listen(documents.on_document_published)
    on_document_shielded = listen(shielding.on_shielding_changed, DocumentShielded)
    on_shielding_lifted = listen(shielding.on_shielding_changed, ShieldingLifted)
    on_text_withheld = listen(shielding.on_text_withheld)
    on_survey_compared = listen(documents.on_survey_compared)
    on_letter_issued = listen(documents.on_letter_issued)
    on_decision_unopened = listen(documents.on_decision_unopened)
    on_firm_approved = listen(identity.on_firm_approved)
    on_firm_rejected = listen(identity.on_firm_rejected)
    on_firm_changed = listen(identity.on_firm_changed)
    on_firm_merged = listen(identity.on_firm_merged)
    on_firm_suspended = listen(identity.on_firm_suspended)
    on_suspension_lifted = listen(identity.on_suspension_lifted)
    on_person_changed = listen(identity.on_person_changed)
    on_person_erased = listen(identity.on_person_erased)
    on_session_ended = listen(identity.on_session_ended, ahead=True)
    on_utility_configured = listen(identity.on_utility_configured)
    on_disposal_ordered = listen(disposal.on_disposal_ordered)
    on_practice_erased = listen(identity.on_practice_erased)
    on_firm_handled_incident = listen(notify.on_firm_handled_incident)
    on_mail_answered = listen(notify.on_mail_answered)

    announce_freezes = sweep(freezes_sweeps.announce_freezes, every=5)
    remind_before_freezes = sweep(freezes_sweeps.remind_before_freezes, every=30)
    tell_of_messages = sweep(messages_sweeps.tell_of_messages, every=5)
    tell_stand_ins = sweep(decisions_sweeps.tell_stand_ins, every=60)
    remind_of_letters = sweep(deficiencies_sweeps.remind_of_letters, every=60)
    remind_of_documentation = sweep(completion_sweeps.remind_of_documentation, every=60)
    remind_of_duties = sweep(completion_sweeps.remind_of_duties, every=60)
    remind_of_opinions = sweep(opinions_sweeps.remind_of_opinions, every=60)
    give_interim_answers = sweep(decisions_sweeps.give_interim_answers, every=60)
    expire_requests = sweep(firm_requests_sweeps.expire_requests, every=60)
    expire_drafts = sweep(drafts_sweeps.expire_drafts, every=60)
    remove_forgotten_files = sweep(drafts_sweeps.remove_forgotten_files, every=600)
    request_survey_comparisons = sweep(
        completion_sweeps.request_survey_comparisons, every=30, pace=5
    )
    lapse_approvals = sweep(completion_sweeps.lapse_approvals, every=60)
    learn_place_words = sweep(search_sweeps.learn_place_words, every=600)
    publish_handling_times = sweep(reports_sweeps.publish_handling_times, every=300)
    repair_handling_rounds = sweep(reports_sweeps.repair_handling_rounds, every=600, pace=60)
    update_cases = sweep(updates_sweeps.update_cases, every=30, pace=0.5, yields=4)
    extend_feeds = sweep(feed_sweeps.extend_feeds, every=1, pace=0.5)
    purge_map_imports = sweep(map_layers_sweeps.purge_map_imports, every=60, pace=0.5)
    purge_feeds = sweep(feed_sweeps.purge_feeds, every=3600, pace=1)
    restate_journals = sweep(journal_sweeps.restate_journals, every=60, pace=0.2, yields=2)
    bring_legacy_cases = sweep(legacy_import_sweeps.bring_legacy_cases, every=5, pace=0.05)
    find_firms_of_legacy_cases = sweep(
        legacy_import_sweeps.find_firms_of_legacy_cases, every=60, pace=0.05
    )
