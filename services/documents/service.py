"""The entrypoints of the documents service: operations, event handlers and periodic tasks."""

from __future__ import annotations

from services.cases.contract.events.appeals import AppealHandled, AppealPrepared, CaseAppealed
from services.cases.contract.events.completion import (
    CompletionLetterOrdered,
    CompletionReported,
    DocumentationApproved,
    DocumentationDelivered,
    DocumentationReminded,
    DocumentationReturned,
    ItemChecked,
    ItemDelivered,
    NoticeAccepted,
)
from services.cases.contract.events.decisions import (
    DecisionCorrected,
    DecisionProposed,
    DecisionRecorded,
    ProposalDeclined,
    ProposalTakenBack,
    ReversalHandled,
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
from services.cases.contract.events.duties import DutyAnswered, DutyReminded
from services.cases.contract.events.endings import (
    CaseClosed,
    CaseClosedUnanswered,
    CaseReopened,
)
from services.cases.contract.events.firm_requests import TimeRequested, TimeRequestSettled
from services.cases.contract.events.firms_on_case import (
    NewApplicationNeeded,
    PartyAnswered,
    PartyCorrected,
    PartyEnded,
)
from services.cases.contract.events.journal import OpinionRecorded
from services.cases.contract.events.life import (
    CaseAssigned,
    CaseCreated,
    CaseRestored,
    PersonNotified,
    RegistrationCorrected,
)
from services.cases.contract.events.meters import MeterWorkReported
from services.cases.contract.events.orders import (
    OrderCancelled,
    OrderPlaced,
    OrderPlanned,
    OrderPostponed,
    OrderProgressed,
    OrderRejected,
    OrderReopened,
    UrgentOrderRegistered,
)
from services.cases.contract.events.owners import OwnerAnswered, RepairLetterOrdered
from services.cases.contract.events.parties import FirmReplaced
from services.cases.contract.events.routing import CaseRouted
from services.cases.contract.events.waiting import (
    CaseExtended,
    CaseLapsed,
    InterimAnswerGiven,
    LapseWarned,
    LetterReminded,
    WorkReminded,
    WorkStarted,
)
from services.chassis import housekeeping
from services.chassis.db import misuse
from services.chassis.transport import UnitOfWork, expose, expose_features, listen, sweep
from services.chassis.transport.batches import expose_batch
from services.chassis.transport.entrypoints import at_start
from services.documents.access_requests import journal as access_journal
from services.documents.access_requests import reminders as access_reminders
from services.documents.as_built import reactions as as_built_reactions
from services.documents.contract.operations import (
    Canary,
    ExportMine,
    ListActivity,
    ListParked,
    ListTrail,
    ReplayParked,
)
from services.documents.contract.operations.audit_log import FollowAuditLog
from services.documents.contract.operations.restores import ListFindings
from services.documents.files import sweeps as files_sweeps
from services.documents.journal import opening, protection
from services.documents.journal import sweeps as journal_sweeps
from services.documents.previews import sweeps as previews_sweeps
from services.documents.restores.reactions import on_restore_reviewed
from services.documents.restores.startup import apply_restores
from services.documents.retention import reactions as retention_reactions
from services.documents.retention import sweeps as retention_sweeps
from services.documents.store.privacy import RECORDS
from services.documents.updates.reactions import cases, identity, imported_texts, notify


@expose_features(
    "access_requests",
    "archive",
    "as_built",
    "files",
    "journal",
    "letters",
    "map_layers",
    "posting",
    "previews",
    "public_journal",
    "redaction",
    "retention",
    "waiting_work",
)
class DocumentsService:
    """The nameko service for uploads, case journals, previews and the utility's letters."""

    name = "documents"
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

    follow_case = listen(
        cases.follow_case,
        AppealHandled,
        CaseAssigned,
        CaseClosed,
        CaseCreated,
        CaseLapsed,
        CaseReopened,
        CaseRestored,
        CaseRouted,
        CompletionReported,
        DecisionProposed,
        DocumentationApproved,
        DocumentationReturned,
        DraftExpired,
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
        UrgentOrderRegistered,
        TimeRequested,
        TimeRequestSettled,
        MeterWorkReported,
        ReversalHandled,
        # These matter only when staff register them, or when the applicant is a person.
        DocumentationDelivered,
        DocumentationReminded,
        DutyReminded,
        ItemChecked,
        LapseWarned,
        LetterReminded,
        PersonNotified,
        RegistrationCorrected,
        WorkReminded,
        WorkStarted,
    )
    on_case_transferred = listen(cases.on_case_transferred)
    on_case_affected = listen(cases.on_case_affected)
    on_receipt_reissued = listen(cases.on_receipt_reissued)
    on_case_withdrawn = listen(cases.on_case_withdrawn)
    on_files_sent = listen(
        cases.on_files_sent,
        CaseAppealed,
        DutyAnswered,
        ItemDelivered,
        MessageSent,
        OwnerAnswered,
        SupplementSent,
    )
    on_journal_restated = listen(cases.on_journal_restated)
    on_case_shielded = listen(protection.on_case_shielded)
    on_case_disposed = listen(retention_reactions.on_case_disposed)
    on_survey_comparison_requested = listen(as_built_reactions.on_survey_comparison_requested)
    on_files_removed = listen(cases.on_files_removed)
    on_case_received = listen(cases.on_case_received)
    order_letter = listen(
        cases.order_letter,
        RepairLetterOrdered,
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
    on_imported_text_hidden = listen(imported_texts.on_imported_text_hidden)
    on_firm_registered = listen(identity.on_firm_registered)
    on_firm_changed = listen(identity.on_firm_changed)
    on_firm_approved = listen(identity.on_firm_approved)
    on_firm_rejected = listen(identity.on_firm_rejected)
    on_firm_suspended = listen(identity.on_firm_suspended)
    on_suspension_lifted = listen(identity.on_suspension_lifted)
    on_firm_merged = listen(identity.on_firm_merged)
    on_person_erased = listen(identity.on_person_erased)
    on_restore_reviewed = listen(on_restore_reviewed)
    on_practice_erased = listen(identity.on_practice_erased)
    on_public_files_changed = listen(notify.on_public_files_changed)
    on_mail_shielded = listen(protection.on_mail_shielded)
    on_file_mailed = listen(notify.on_file_mailed)
    on_issue_forgotten = listen(notify.on_issue_forgotten)
    on_incident_photo_removed = listen(notify.on_incident_photo_removed)
    on_session_ended = listen(identity.on_session_ended, ahead=True)

    measure_peaks = sweep(misuse.measure_peaks, every=60)
    clear_bound = sweep(previews_sweeps.clear_bound, every=3600)
    clear_staging = sweep(files_sweeps.clear_staging, every=30)
    erase_removed = sweep(files_sweeps.erase_removed, every=30)
    remove_unused_public_files = sweep(files_sweeps.remove_unused_public_files, every=3600)
    purge_virus_checks = sweep(files_sweeps.purge_virus_checks, every=3600)
    register_entries = sweep(journal_sweeps.register_entries, every=3)
    order_disposals = sweep(retention_sweeps.order_disposals, every=3600, pace=5)
    apply_inherited_shieldings = sweep(journal_sweeps.apply_inherited_shieldings, every=60)
    journal_access_requests = sweep(access_journal.journal_access_requests, every=600, pace=1)
    remind_of_access_requests = sweep(access_reminders.remind_of_access_requests, every=600)
    lift_ended_shieldings = sweep(journal_sweeps.lift_ended_shieldings, every=30)
    remind_of_unopened_decisions = sweep(opening.remind_of_unopened_decisions, every=600)
