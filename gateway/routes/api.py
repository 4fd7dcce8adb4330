"""The routers of the JSON API, in matching order."""

from __future__ import annotations

from fastapi import APIRouter

from gateway.features.access_requests import staff_api as access_requests_staff_api
from gateway.features.accounts.api import invitations, me, users
from gateway.features.accounts.staff_api import audit_log, inactivity, staff
from gateway.features.accounts.staff_api import users as staff_users
from gateway.features.addresses import api as addresses_api
from gateway.features.administration.staff_api import contacts, monitoring, utility
from gateway.features.api_keys import api as api_keys_api
from gateway.features.api_keys import staff_api as api_keys_staff_api
from gateway.features.archive import staff_api as archive_staff_api
from gateway.features.as_built import api as as_built_api
from gateway.features.calendar import api as calendar_api
from gateway.features.case_rules import staff_api as case_rules_staff_api
from gateway.features.case_types import api as case_types_api
from gateway.features.case_types import staff_api as case_types_staff_api
from gateway.features.cases.api import actions, cases, messages, overview, parties
from gateway.features.cases.staff_api import absences, letters, queue
from gateway.features.cases.staff_api import context as case_context
from gateway.features.cases.staff_api import rules as staff_api_rules
from gateway.features.completion.api import checklists, duties
from gateway.features.documents import staff_api as documents_staff_api
from gateway.features.documents.api import documents, uploads
from gateway.features.drafts import api as drafts_api
from gateway.features.feed import api as feed_api
from gateway.features.fees import staff_api as fees_staff_api
from gateway.features.firm_requests import api as firm_requests_api
from gateway.features.firm_requests import staff_api as firm_requests_staff_api
from gateway.features.firms.api import firm, firms, qualifications, registrations
from gateway.features.firms.staff_api import firms as staff_firms
from gateway.features.firms.staff_api import qualifications as staff_qualifications
from gateway.features.freezes import api as freezes_api
from gateway.features.freezes import staff_api as freezes_staff_api
from gateway.features.imports.staff_api import legacy_cases, user_import
from gateway.features.incidents import api as incidents_api
from gateway.features.incidents.staff_api import incidents, screens
from gateway.features.login import staff_api as login_staff_api
from gateway.features.login.api import factors, passwords, sessions, step_up
from gateway.features.manual import api as manual_api
from gateway.features.manual import staff_api as manual_staff_api
from gateway.features.map_layers import api as map_layers_api
from gateway.features.map_layers import staff_api as map_layers_staff_api
from gateway.features.news import staff_api as news_staff_api
from gateway.features.news.api import news, news_readers
from gateway.features.on_call import staff_api as on_call_staff_api
from gateway.features.opinions import staff_api as opinions_staff_api
from gateway.features.orders import staff_api as orders_staff_api
from gateway.features.orders.api import order_actions, orders
from gateway.features.problem_reports import api as problem_reports_api
from gateway.features.problem_reports import staff_api as problem_reports_staff_api
from gateway.features.properties import api as properties_api
from gateway.features.properties import staff_api as properties_staff_api
from gateway.features.public_files import api as public_files_api
from gateway.features.public_files import staff_api as public_files_staff_api
from gateway.features.public_journal import staff_api as public_journal_staff_api
from gateway.features.public_notices import api as public_notices_api
from gateway.features.public_notices import staff_api as public_notices_staff_api
from gateway.features.public_notices import subscription_api
from gateway.features.reports import staff_api as reports_staff_api
from gateway.features.retention import staff_api as retention_staff_api
from gateway.features.seminars import api as seminars_api
from gateway.features.seminars import staff_api as seminars_staff_api
from gateway.features.standard_texts import staff_api as standard_texts_staff_api
from gateway.features.surveys import api as surveys_api
from gateway.features.today import staff_api as today_staff_api
from gateway.features.webhooks import api as webhooks_api
from gateway.features.wording import staff_api as wording_staff_api
from gateway.features.zones import staff_api as zones_staff_api
from gateway.platform.api import problem_types
from gateway.platform.live import api as live_api

ROUTERS: tuple[APIRouter, ...] = (
    case_types_api.router,
    firms.router,
    registrations.router,
    sessions.router,
    step_up.router,
    factors.router,
    passwords.router,
    me.router,
    firm.router,
    qualifications.router,
    api_keys_api.router,
    api_keys_staff_api.router,
    users.router,
    invitations.router,
    overview.router,
    cases.router,
    drafts_api.router,
    addresses_api.router,
    actions.router,
    orders.router,
    order_actions.router,
    checklists.router,
    calendar_api.router,
    duties.router,
    messages.router,
    parties.router,
    properties_api.router,
    uploads.router,
    documents.router,
    surveys_api.router,
    as_built_api.router,
    map_layers_api.router,
    manual_api.router,
    news.router,
    news_readers.router,
    freezes_api.router,
    public_files_api.router,
    public_notices_api.router,
    subscription_api.router,
    seminars_api.router,
    incidents_api.router,
    problem_reports_api.router,
    live_api.router,
    feed_api.router,
    webhooks_api.router,
    problem_types.router,
    case_types_staff_api.router,
    staff_firms.router,
    staff_qualifications.router,
    user_import.router,
    staff_users.router,
    staff.router,
    freezes_staff_api.router,
    archive_staff_api.router,
    staff_api_rules.router,
    orders_staff_api.router,
    absences.router,
    standard_texts_staff_api.router,
    queue.router,
    login_staff_api.router,
    utility.router,
    legacy_cases.router,
    inactivity.router,
    screens.router,
    zones_staff_api.router,
    map_layers_staff_api.router,
    today_staff_api.router,
    case_rules_staff_api.router,
    opinions_staff_api.router,
    firm_requests_api.router,
    firm_requests_staff_api.router,
    manual_staff_api.router,
    news_staff_api.router,
    public_files_staff_api.router,
    public_notices_staff_api.router,
    seminars_staff_api.router,
    contacts.router,
    incidents.router,
    on_call_staff_api.router,
    documents_staff_api.router,
    access_requests_staff_api.router,
    public_journal_staff_api.router,
    retention_staff_api.router,
    wording_staff_api.router,
    fees_staff_api.router,
    letters.router,
    case_context.router,
    properties_staff_api.router,
    reports_staff_api.router,
    monitoring.router,
    problem_reports_staff_api.router,
    audit_log.router,
)
