"""The routers common to both portals, such as login, the manual and static files."""

from __future__ import annotations

from fastapi import APIRouter

from gateway.features.accounts.pages import invitation, me
from gateway.features.calendar import pages as calendar_pages
from gateway.features.cases import pages as cases_pages
from gateway.features.documents import pages as documents_pages
from gateway.features.home.pages import information, introduction, releases
from gateway.features.login.pages import enrolment, factors, login, passwords, security
from gateway.features.manual import pages as manual_pages
from gateway.features.notifications import pages as notifications_pages
from gateway.features.offline import pages as offline_pages
from gateway.features.practice import pages as practice_pages
from gateway.features.problem_reports import pages as problem_reports_pages
from gateway.features.properties import pages as properties_pages
from gateway.features.public_journal import pages as public_journal_pages
from gateway.features.reference import pages as reference_pages
from gateway.ui import assets

ROUTERS: tuple[APIRouter, ...] = (
    assets.router,
    login.router,
    enrolment.router,
    invitation.router,
    me.router,
    notifications_pages.router,
    calendar_pages.router,
    cases_pages.router,
    documents_pages.router,
    information.router,
    introduction.router,
    offline_pages.router,
    manual_pages.router,
    problem_reports_pages.router,
    properties_pages.router,
    public_journal_pages.router,
    reference_pages.router,
    releases.router,
    security.router,
    factors.router,
    passwords.router,
    practice_pages.router,
)
