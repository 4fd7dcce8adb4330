"""The entrypoints of the documents service: operations, event handlers and periodic tasks."""

from __future__ import annotations

from services.cases.contract.events.appeals import AppealHandled, AppealPrepared, CaseAppealed
from services.cases.contract.events.completion import (
    CompletionLetterOrdered,
    CompletionReported,
    DocumentationApproved,
    DocumentationReturned,
    ItemDelivered,
    NoticeAccepted,
)
from services.cases.contract.events.decisions import (
    DecisionCorrected,
    DecisionProposed,
    DecisionRecorded,
    ProposalDeclined,
    ProposalTakenBack,
    StatementGiven,
)
from services.cases.contract.events.deficiencies import (
    AnswerDateSet,
    InformationRequested,
    ItemsWaived,
    LetterExtended,
    SupplementAccepted,
    SupplementSent,
)
from services.cases.contract.events.dialogue import MessageSent
from services.cases.contract.events.drafts import DraftExpired
from services.cases.contract.events.duties import DutyAnswered
from services.cases.contract.events.endings import (
    CaseClosed,
    CaseClosedUnanswered,
    CaseReopened,
)
from services.cases.contract.events.firm_requests import TimeRequested, TimeRequestSettled
from services.cases.contract.events.firms_on_case import (
    FirmChangedOnCase,
    NewApplicationNeeded,
    PartyAnswered,
    PartyCorrected,
    PartyEnded,
)
from services.cases.contract.events.journal import OpinionRecorded
from services.cases.contract.events.life import (
    CaseAssigned,
    CaseCreated,
    CaseWithdrawn,
)
from services.cases.contract.events.orders import (
    OrderCancelled,
    OrderPlaced,
    OrderPlanned,
    OrderPostponed,
    OrderProgressed,
    OrderRejected,
    OrderReopened,
)
from services.cases.contract.events.parties import FirmReplaced
from services.cases.contract.events.routing import CaseRouted
from services.cases.contract.events.waiting import CaseExtended, CaseLapsed, InterimAnswerGiven
from services.chassis import housekeeping
from services.chassis.transport import UnitOfWork, expose, listen, sweep
from services.chassis.transport.batches import expose_batch
from services.documents.access_requests import journal as access_journal
from services.documents.access_requests.operations import answer, decisions, registration
from services.documents.archive import operations as archive
from services.documents.as_built import operations as as_built
from services.documents.as_built import reactions as as_built_reactions
from services.documents.contract.operations import (
    Canary,
    ExportMine,
    ListActivity,
    ListDeeds,
    ListParked,
    ListTrail,
    ReplayParked,
)
from services.documents.files import sweeps as files_sweeps
from services.documents.files.operations import stored_files, uploads
from services.documents.journal import opening
from services.documents.journal import sweeps as journal_sweeps
from services.documents.journal.operations import corrections, journal, shielding
from services.documents.letters.operations import drafts, manual, wording
from services.documents.map_layers import operations as map_layers
from services.documents.previews import sweeps as previews_sweeps
from services.documents.previews.operations import case_pdf, surveys
from services.documents.previews.operations import pages as operations_pages
from services.documents.public_journal import operations as public_journal
from services.documents.redaction import operations as redaction
from services.documents.retention import operations as retention
from services.documents.retention import reactions as retention_reactions
from services.documents.retention import sweeps as retention_sweeps
from services.documents.store.privacy import RECORDS
from services.documents.updates.reactions import cases, identity, notify


class DocumentsService:
    """The nameko service for uploads, case journals, previews and the utility's letters."""

    name = "documents"
    unit_of_work = UnitOfWork()

    start_upload = expose(uploads.start_upload, open_to=("firm", "staff"))
    start_firm_upload = expose(uploads.start_firm_upload, open_to="firm")
    start_photo = expose(uploads.start_photo, open_to=("public", "staff"))
    start_public_file = expose(uploads.start_public_file, open_to="staff")
    get_upload = expose(uploads.get_upload, open_to=("firm", "staff"))
    complete_upload = expose(uploads.complete_upload, open_to=("public", "firm", "staff"))

    list_documents = expose(journal.list_documents, open_to=("firm", "staff"), autocommit=True)
    list_journal = expose(journal.list_journal, open_to="staff")
    list_firm_letters = expose(journal.list_firm_letters, open_to=("firm", "staff"))
    get_document = expose(journal.get_document, open_to=("firm", "staff"))
    open_content = expose(journal.open_content, open_to=("public", "firm", "staff"))
    open_case_files = expose(journal.open_case_files, open_to=("firm", "staff"))
    bind_case_files = expose(case_pdf.bind_case_files, open_to=("firm", "staff"))
    open_page = expose(operations_pages.open_page, open_to=("public", "firm", "staff"))
    draw_page = expose(operations_pages.draw_page, open_to=("public", "firm", "staff"))
    correct_entry = expose(corrections.correct_entry, open_to="staff")
    settle_follow_up = expose(journal.settle_follow_up, open_to="staff")

    get_public_journal_settings = expose(
        public_journal.get_public_journal_settings, open_to="staff"
    )
    set_public_journal = expose(public_journal.set_public_journal, open_to="staff")
    list_public_journal = expose(
        public_journal.list_public_journal, open_to=("public", "firm", "staff")
    )

    read_layer_file = expose(map_layers.read_layer_file, open_to="staff")

    list_retention_rules = expose(retention.list_retention_rules, open_to="staff")
    propose_retention_rule = expose(retention.propose_retention_rule, open_to="staff")
    approve_retention_rule = expose(retention.approve_retention_rule, open_to="staff")
    end_retention_rule = expose(retention.end_retention_rule, open_to="staff")
    list_disposals = expose(retention.list_disposals, open_to="staff")

    preview_letter = expose(drafts.preview_letter, open_to="staff")
    preview_letter_text = expose(drafts.preview_letter_text, open_to="staff")
    preview_firm_letter = expose(drafts.preview_firm_letter, open_to="staff")
    list_letter_wordings = expose(wording.list_letter_wordings, open_to="staff")
    get_letter_wording = expose(wording.get_letter_wording, open_to="staff")
    preview_letter_wording = expose(wording.preview_letter_wording, open_to="staff")
    save_letter_wording = expose(wording.save_letter_wording, open_to="staff")
    restore_letter_wording = expose(wording.restore_letter_wording, open_to="staff")
    print_manual = expose(manual.print_manual, open_to=("public", "firm", "staff"))

    check_survey = expose(surveys.check_survey, open_to="firm")
    get_survey_map = expose(surveys.get_survey_map, open_to=("firm", "staff"))
    compare_survey = expose(as_built.compare_survey, open_to=("firm", "staff"))
    open_as_built_package = expose(as_built.open_as_built_package, open_to=("firm", "staff"))

    list_legal_bases = expose(shielding.list_legal_bases, open_to="staff")
    shield_document = expose(shielding.shield_document, open_to="staff")
    lift_shielding = expose(shielding.lift_shielding, open_to="staff")
    find_redaction_matches = expose(redaction.find_redaction_matches, open_to="staff")
    preview_redaction = expose(redaction.preview_redaction, open_to="staff")
    redact_document = expose(redaction.redact_document, open_to="staff")

    register_access_request = expose(registration.register_access_request, open_to="staff")
    update_access_request = expose(registration.update_access_request, open_to="staff")
    list_access_requests = expose(registration.list_access_requests, open_to="staff")
    get_access_request = expose(registration.get_access_request, open_to="staff")
    list_requestable_documents = expose(decisions.list_requestable_documents, open_to="staff")
    add_requested_documents = expose(decisions.add_requested_documents, open_to="staff")
    decide_disclosures = expose(decisions.decide_disclosures, open_to="staff")
    answer_access_request = expose(answer.answer_access_request, open_to="staff")
    open_access_letter = expose(answer.open_access_letter, open_to="staff")
    open_access_answer = expose(answer.open_access_answer, open_to="staff")

    get_archive_settings = expose(archive.get_archive_settings, open_to="staff")
    set_archive_settings = expose(archive.set_archive_settings, open_to="staff")
    list_handovers = expose(archive.list_handovers, open_to="staff")
    get_case_archive = expose(archive.get_case_archive, open_to="staff", autocommit=True)
    resend_handover = expose(archive.resend_handover, open_to="staff")
    resend_handovers = expose(archive.resend_handovers, open_to="staff")
    confirm_handover = expose(archive.confirm_handover, open_to="staff")

    get_stored_files = expose(stored_files.get_stored_files, open_to="staff")

    batch = expose_batch()
    canary = expose(housekeeping.canary, Canary, open_to="public")
    list_parked = expose(housekeeping.list_parked, ListParked, open_to="staff")
    replay_parked = expose(housekeeping.replay_parked, ReplayParked, open_to="staff")
    export_mine = expose(RECORDS.export_mine, ExportMine, open_to=("firm", "staff"))
    list_activity = expose(RECORDS.list_activity, ListActivity, open_to=("firm", "staff"))
    list_deeds = expose(RECORDS.list_deeds, ListDeeds, open_to=("firm", "staff"))  # deprecated
    list_trail = expose(RECORDS.list_trail, ListTrail, open_to="staff")

    follow_case = listen(
        cases.follow_case,
        AppealHandled,
        CaseAssigned,
        CaseClosed,
        CaseCreated,
        CaseLapsed,
        CaseReopened,
        CaseRouted,
        CaseWithdrawn,
        CompletionReported,
        DecisionProposed,
        DocumentationApproved,
        DocumentationReturned,
        DraftExpired,
        FirmChangedOnCase,
        FirmReplaced,
        ItemsWaived,
        PartyAnswered,
        PartyCorrected,
        PartyEnded,
        ProposalDeclined,
        ProposalTakenBack,
        SupplementAccepted,
        AnswerDateSet,
        CaseExtended,
        NewApplicationNeeded,
        OpinionRecorded,
        OrderCancelled,
        OrderPlaced,
        OrderPlanned,
        OrderPostponed,
        OrderProgressed,
        OrderRejected,
        OrderReopened,
        TimeRequested,
        TimeRequestSettled,
    )
    on_files_sent = listen(
        cases.on_files_sent, CaseAppealed, DutyAnswered, ItemDelivered, MessageSent, SupplementSent
    )
    on_journal_restated = listen(cases.on_journal_restated)
    on_case_disposed = listen(retention_reactions.on_case_disposed)
    on_survey_comparison_requested = listen(as_built_reactions.on_survey_comparison_requested)
    on_files_removed = listen(cases.on_files_removed)
    on_case_received = listen(cases.on_case_received)
    order_letter = listen(
        cases.order_letter,
        AppealPrepared,
        CaseClosedUnanswered,
        CompletionLetterOrdered,
        DecisionCorrected,
        DecisionRecorded,
        InformationRequested,
        InterimAnswerGiven,
        LetterExtended,
        NoticeAccepted,
        StatementGiven,
    )

    on_utility_configured = listen(identity.on_utility_configured)
    on_legacy_cases_brought = listen(cases.on_legacy_cases_brought)
    on_firm_registered = listen(identity.on_firm_registered)
    on_firm_changed = listen(identity.on_firm_changed)
    on_firm_approved = listen(identity.on_firm_approved)
    on_firm_rejected = listen(identity.on_firm_rejected)
    on_firm_suspended = listen(identity.on_firm_suspended)
    on_suspension_lifted = listen(identity.on_suspension_lifted)
    on_firm_merged = listen(identity.on_firm_merged)
    on_person_erased = listen(identity.on_person_erased)
    on_practice_erased = listen(identity.on_practice_erased)
    on_public_files_changed = listen(notify.on_public_files_changed)
    on_file_mailed = listen(notify.on_file_mailed)
    on_issue_forgotten = listen(notify.on_issue_forgotten)
    on_incident_photo_removed = listen(notify.on_incident_photo_removed)
    on_session_ended = listen(identity.on_session_ended, ahead=True)

    clear_bound = sweep(previews_sweeps.clear_bound, every=3600)
    clear_staging = sweep(files_sweeps.clear_staging, every=30)
    erase_removed = sweep(files_sweeps.erase_removed, every=30)
    remove_unused_public_files = sweep(files_sweeps.remove_unused_public_files, every=3600)
    forget_virus_checks = sweep(files_sweeps.forget_virus_checks, every=3600)
    register_entries = sweep(journal_sweeps.register_entries, every=3)
    order_disposals = sweep(retention_sweeps.order_disposals, every=3600, pace=5)
    apply_inherited_shieldings = sweep(journal_sweeps.apply_inherited_shieldings, every=60)
    journal_access_requests = sweep(access_journal.journal_access_requests, every=600, pace=1)
    lift_ended_shieldings = sweep(journal_sweeps.lift_ended_shieldings, every=30)
    remind_of_unopened_decisions = sweep(opening.remind_of_unopened_decisions, every=600)
