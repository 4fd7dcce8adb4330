"""The page routers of the operator portal (the utility's staff), in matching order."""

from __future__ import annotations

from fastapi import APIRouter

from gateway.features.access_requests.operator import handling as access_handling
from gateway.features.access_requests.operator import registration as access_registration
from gateway.features.accounts.operator import audit_log, people
from gateway.features.administration.operator import (
    contacts,
    legal_notices,
    monitoring,
    readiness,
    setup,
)
from gateway.features.api_keys import operator as api_keys_operator
from gateway.features.archive import operator as archive_operator
from gateway.features.case_rules import operator as case_rules_operator
from gateway.features.case_types import operator as case_types_operator
from gateway.features.case_types.editor import outline_pages, part_pages, section_pages, type_pages
from gateway.features.cases.operator import (
    absences,
    case,
    case_actions,
    corrections,
    handovers,
    queue,
    unanswered,
)
from gateway.features.completion.operator import documentation, duties
from gateway.features.documents.operator import documents, journal, redaction
from gateway.features.fees import operator as fees_operator
from gateway.features.firm_requests import operator as firm_requests_operator
from gateway.features.firms import operator as firms_operator
from gateway.features.freezes import operator as freezes_operator
from gateway.features.imports.operator import legacy_cases, user_import
from gateway.features.incidents.operator import board, incident, incidents, phoned_report
from gateway.features.login import operator as login_operator
from gateway.features.manual import operator as manual_operator
from gateway.features.map_layers import operator as map_layers_operator
from gateway.features.news import operator as news_operator
from gateway.features.notifications import operator as notifications_operator
from gateway.features.on_call.operator import escalation, rosters
from gateway.features.opinions.operator import opinions, units
from gateway.features.orders.operator import day, order_rules, orders, urgent_order
from gateway.features.practice import operator as practice_operator
from gateway.features.problem_reports import operator as problem_reports_operator
from gateway.features.public_files import operator as public_files_operator
from gateway.features.public_journal import operator as public_journal_operator
from gateway.features.public_notices import operator as public_notices_operator
from gateway.features.reports import operator as reports_operator
from gateway.features.retention import operator as retention_operator
from gateway.features.seminars.operator import follow_up, seminar_day, seminars
from gateway.features.standard_texts import operator as standard_texts_operator
from gateway.features.today import operator as today_operator
from gateway.features.webhooks import operator as webhooks_operator
from gateway.features.wording import operator as wording_operator
from gateway.features.zones import operator as zones_operator

ROUTERS: tuple[APIRouter, ...] = (
    queue.router,
    today_operator.router,
    unanswered.router,
    firm_requests_operator.router,
    absences.router,
    handovers.router,
    documents.router,
    access_registration.router,
    access_handling.router,
    redaction.router,
    order_rules.router,
    urgent_order.router,
    orders.router,
    day.router,
    duties.router,
    documentation.router,
    journal.router,
    public_journal_operator.router,
    retention_operator.router,
    api_keys_operator.router,
    webhooks_operator.router,
    board.router,
    opinions.router,
    case.router,
    corrections.router,
    case_actions.router,
    user_import.router,  # first, so that `/foretak/import` is not read as a firm ID
    firms_operator.router,
    freezes_operator.router,
    archive_operator.router,
    news_operator.router,
    manual_operator.router,
    phoned_report.router,
    incidents.router,
    incident.router,
    escalation.router,
    rosters.router,
    setup.router,
    practice_operator.router,
    readiness.router,
    legal_notices.router,
    legacy_cases.router,
    case_types_operator.router,
    type_pages.router,
    outline_pages.router,
    part_pages.router,
    section_pages.router,
    standard_texts_operator.router,
    zones_operator.router,
    case_rules_operator.router,
    units.router,
    reports_operator.router,
    fees_operator.router,
    map_layers_operator.router,
    contacts.router,
    monitoring.router,
    problem_reports_operator.router,
    notifications_operator.router,
    wording_operator.router,
    people.router,
    audit_log.router,
    login_operator.router,
    public_files_operator.router,
    public_notices_operator.router,
    seminars.router,
    seminar_day.router,
    follow_up.router,
)
