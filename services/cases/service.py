"""Entrypoints of the cases service: request handlers, event handlers and periodic tasks, one per
line.
"""

from __future__ import annotations

from services.cases.case import plugins
from services.cases.case_types import startup
from services.cases.completion import chasing
from services.cases.completion import sweeps as completion_sweeps
from services.cases.contract.operations.housekeeping import (
    Canary,
    ListParked,
    ReplayParked,
)
from services.cases.contract.operations.privacy import (
    ExportMine,
    FollowAuditLog,
    ListActivity,
    ListTrail,
)
from services.cases.contract.operations.restores import ListFindings
from services.cases.decisions import sweeps as decisions_sweeps
from services.cases.deficiencies import sweeps as deficiencies_sweeps
from services.cases.disposal import reactions as disposal
from services.cases.drafts import sweeps as drafts_sweeps
from services.cases.effects import sweeps as effects_sweeps
from services.cases.effects.plugin import CaseEffects
from services.cases.feed import sweeps as feed_sweeps
from services.cases.fees.plugin import Fees
from services.cases.firm_requests import sweeps as firm_requests_sweeps
from services.cases.freezes import sweeps as freezes_sweeps
from services.cases.journal import sweeps as journal_sweeps
from services.cases.legacy_import import hiding
from services.cases.legacy_import import sweeps as legacy_import_sweeps
from services.cases.map_layers import sweeps as map_layers_sweeps
from services.cases.messages import sweeps as messages_sweeps
from services.cases.meters.plugin import Meters
from services.cases.opinions import sweeps as opinions_sweeps
from services.cases.orders import sweeps as orders_sweeps
from services.cases.owners.plugin import Owners
from services.cases.repair_orders import sweeps as repair_orders_sweeps
from services.cases.repair_orders.plugin import RepairOrders
from services.cases.reports import sweeps as reports_sweeps
from services.cases.restores.reactions import on_restore_reviewed
from services.cases.restores.startup import apply_restores
from services.cases.search import sweeps as search_sweeps
from services.cases.shielding import reactions as shielding
from services.cases.shielding.plugin import Shielding
from services.cases.store.own_data import RECORDS
from services.cases.surveys import reactions as surveys
from services.cases.surveys import sweeps as surveys_sweeps
from services.cases.surveys.plugin import Surveys
from services.cases.updates import sweeps as updates_sweeps
from services.cases.updates.reactions import (
    documents,
    identity,
    incident_water,
    notify,
    posting,
)
from services.chassis import housekeeping
from services.chassis.db import misuse
from services.chassis.transport import expose_features
from services.chassis.transport.batches import expose_batch
from services.chassis.transport.entrypoints import at_start, expose, listen, sweep
from services.chassis.transport.unit_of_work import UnitOfWork
from services.documents.contract.events import DocumentShielded, ShieldingLifted

plugins.register(Meters(), Fees(), Surveys(), RepairOrders(), Owners(), CaseEffects(), Shielding())


@expose_features(
    "appeals",
    "case_rules",
    "case_types",
    "completion",
    "decisions",
    "deficiencies",
    "drafts",
    "effects",
    "feed",
    "fees",
    "firm_requests",
    "freezes",
    "harmed_cases",
    "legacy_import",
    "map_layers",
    "messages",
    "meters",
    "opinions",
    "owners",
    "staff_cases",
    "orders",
    "pages",
    "parties",
    "properties",
    "repair_orders",
    "reports",
    "search",
    "sites",
    "standard_texts",
    "surveys",
    "updates",
    "zones",
)
class CasesService:
    """The nameko service for case types, cases, case messages, work orders, zones and freeze
    windows.
    """

    name = "cases"
    unit_of_work = UnitOfWork()

    apply_restores = at_start(apply_restores)
    publish_catalogue = at_start(startup.publish_catalogue)
    publish_deciding_alone = at_start(startup.publish_deciding_alone)

    batch = expose_batch()
    canary = expose(housekeeping.canary, Canary)
    list_findings = expose(housekeeping.list_findings, ListFindings)
    list_parked = expose(housekeeping.list_parked, ListParked)
    replay_parked = expose(housekeeping.replay_parked, ReplayParked)
    export_mine = expose(RECORDS.export_mine, ExportMine)
    list_activity = expose(RECORDS.list_activity, ListActivity)
    follow_audit_log = expose(RECORDS.follow_audit_log, FollowAuditLog)
    list_trail = expose(RECORDS.list_trail, ListTrail)

    on_document_uploaded = listen(documents.on_document_uploaded)
    on_document_accepted = listen(documents.on_document_accepted)
    on_document_rejected = listen(documents.on_document_rejected)
    on_document_published = listen(documents.on_document_published)
    on_document_shielded = listen(shielding.on_shielding_changed, DocumentShielded)
    on_shielding_lifted = listen(shielding.on_shielding_changed, ShieldingLifted)
    on_text_withheld = listen(shielding.on_text_withheld)
    on_imported_text_withdrawn = listen(hiding.on_text_withdrawn)
    on_survey_compared = listen(surveys.on_survey_compared)
    on_letter_issued = listen(documents.on_letter_issued)
    on_letter_posted = listen(posting.on_letter_posted)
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
    on_restore_reviewed = listen(on_restore_reviewed)
    on_practice_erased = listen(identity.on_practice_erased)
    on_incident_water_changed = listen(incident_water.on_incident_water_changed)
    on_outage_fact_recorded = listen(incident_water.on_outage_fact_recorded)
    on_firm_handled_incident = listen(notify.on_firm_handled_incident)
    on_mail_answered = listen(notify.on_mail_answered)

    measure_peaks = sweep(misuse.measure_peaks, every=60)
    announce_freezes = sweep(freezes_sweeps.announce_freezes, every=5)
    remind_before_freezes = sweep(freezes_sweeps.remind_before_freezes, every=30)
    notify_of_messages = sweep(messages_sweeps.notify_of_messages, every=5)
    notify_stand_ins = sweep(decisions_sweeps.notify_stand_ins, every=60)
    remind_of_letters = sweep(deficiencies_sweeps.remind_of_letters, every=60)
    remind_of_documentation = sweep(completion_sweeps.remind_of_documentation, every=60)
    chase_work = sweep(chasing.chase_work, every=600, pace=1)
    remind_of_orders = sweep(orders_sweeps.remind_of_orders, every=60)
    remind_of_duties = sweep(completion_sweeps.remind_of_duties, every=60)
    remind_of_opinions = sweep(opinions_sweeps.remind_of_opinions, every=60)
    give_interim_answers = sweep(decisions_sweeps.give_interim_answers, every=60)
    warn_of_deemed_grants = sweep(decisions_sweeps.warn_of_deemed_grants, every=3600, pace=1)
    queue_overdue_repairs = sweep(repair_orders_sweeps.queue_overdue_repairs, every=60)
    expire_requests = sweep(firm_requests_sweeps.expire_requests, every=60)
    expire_drafts = sweep(drafts_sweeps.expire_drafts, every=60)
    remove_abandoned_files = sweep(drafts_sweeps.remove_abandoned_files, every=600)
    request_survey_comparisons = sweep(surveys_sweeps.request_survey_comparisons, every=30, pace=5)
    lapse_approvals = sweep(completion_sweeps.lapse_approvals, every=60)
    learn_place_words = sweep(search_sweeps.learn_place_words, every=600)
    publish_handling_times = sweep(reports_sweeps.publish_handling_times, every=300)
    store_stages = sweep(reports_sweeps.store_stages, every=300, pace=0.2)
    repair_handling_rounds = sweep(reports_sweeps.repair_handling_rounds, every=600, pace=60)
    update_cases = sweep(updates_sweeps.update_cases, every=30, pace=0.5, yields=4)
    extend_feeds = sweep(feed_sweeps.extend_feeds, every=1, pace=0.5)
    purge_map_imports = sweep(map_layers_sweeps.purge_map_imports, every=60, pace=0.5)
    purge_feeds = sweep(feed_sweeps.purge_feeds, every=3600, pace=1)
    restate_journals = sweep(journal_sweeps.restate_journals, every=60, pace=0.2, yields=2)
    derive_effects = sweep(effects_sweeps.derive_effects, every=60)
    import_legacy_batch = sweep(legacy_import_sweeps.import_legacy_batch, every=5, pace=0.05)
    find_firms_of_legacy_cases = sweep(
        legacy_import_sweeps.find_firms_of_legacy_cases, every=60, pace=0.05
    )
