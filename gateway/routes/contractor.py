"""The page routers of the contractor portal (firms and the public), in matching order."""

from __future__ import annotations

from fastapi import APIRouter

from gateway.features.accounts import contractor as accounts_contractor
from gateway.features.api_keys import contractor as api_keys_contractor
from gateway.features.calendar import contractor as calendar_contractor
from gateway.features.cases.contractor import case, case_actions, cases
from gateway.features.completion.contractor import documentation, duties, letter
from gateway.features.drafts.contractor import answers, drafts, wizard
from gateway.features.firm_requests import contractor as firm_requests_contractor
from gateway.features.firms.contractor import find_firm, firm, firm_links, register
from gateway.features.home import contractor as home_contractor
from gateway.features.incidents import contractor as incidents_contractor
from gateway.features.login import contractor as login_contractor
from gateway.features.news import contractor as news_contractor
from gateway.features.offline import contractor as offline_contractor
from gateway.features.orders import contractor as orders_contractor
from gateway.features.public_notices import contractor as public_notices_contractor
from gateway.features.public_notices import subscription_pages
from gateway.features.quick_form import contractor as quick_form_contractor
from gateway.features.seminars import contractor as seminars_contractor
from gateway.features.surveys import contractor as surveys_contractor
from gateway.features.webhooks import contractor as webhooks_contractor

ROUTERS: tuple[APIRouter, ...] = (
    home_contractor.router,
    offline_contractor.router,
    news_contractor.router,
    public_notices_contractor.router,
    subscription_pages.router,
    seminars_contractor.router,
    login_contractor.router,
    find_firm.router,
    firm.router,
    firm_links.router,
    register.router,
    incidents_contractor.router,
    cases.router,
    quick_form_contractor.router,
    drafts.router,
    case.router,
    calendar_contractor.router,
    orders_contractor.router,
    documentation.router,
    duties.router,
    letter.router,
    firm_requests_contractor.router,
    answers.router,
    case_actions.router,
    wizard.router,
    api_keys_contractor.router,
    webhooks_contractor.router,
    surveys_contractor.router,
    accounts_contractor.router,
)
