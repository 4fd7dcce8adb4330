"""Per-test accounts, so that changing a password or phone number affects no other test."""

from __future__ import annotations

from dataclasses import dataclass
from urllib.parse import urlsplit

from deploy.local.description import Description
from gateway.settings import Portal
from tests.journeys.conftest import FIRM_ADMIN, STAFF, NewFirm
from tests.journeys.phones import Phones
from tests.journeys.test_main_job_api import approve, register
from tests.journeys.visitor import PASSWORD, Visitor


@dataclass(frozen=True)
class Account:
    """A user invited to the demo's plumbing firm or to the utility's staff."""

    email: str
    mobile: str
    portal: Portal

    def another_mobile(self) -> str:
        """Return an unused mobile number."""
        return f"+474{self.mobile[4:]}"


def new_account(testbed: Description, portal: Portal = "contractor", role: str = "") -> Account:
    """Invite a user, who joins with a mobile number and a password.

    The default role is the one that writes cases (firm) or handles them (staff).
    """
    phones, made_up = Phones(testbed.sandbox_url), NewFirm.made_up()
    email = f"ny.{made_up.orgnr}@{'nytt' if portal == 'contractor' else 'vann'}.example"
    with Visitor(testbed, portal) as admin:
        admin.log_in(*(FIRM_ADMIN if portal == "contractor" else STAFF["administrator"]))
        seen = phones.ids(email)
        path = "/firm/invitations" if portal == "contractor" else "/operator/staff/invitations"
        usual = "applicant" if portal == "contractor" else "caseworker"
        admin.post(path, {"email": email, "roles": [role or usual]})
        link = phones.link_to(email, seen)
    join(testbed, portal, link, made_up.mobile)
    return Account(email, made_up.mobile, portal)


def join(
    testbed: Description, portal: Portal, link: str, mobile: str, name: str = "Tone Trykk"
) -> None:
    """Accept an invitation as a new user and verify the mobile number."""
    address = f"/invitations/{urlsplit(link).path.rsplit('/', 1)[1]}"
    with Visitor(testbed, portal) as visitor:
        with Phones(testbed.sandbox_url).code_to(mobile) as code:
            visitor.post(address, {"name": name, "mobile": mobile, "password": PASSWORD})
        visitor.post(address, {"code": code()})


def approved_rival(testbed: Description, phones: Phones) -> NewFirm:
    """Register and approve another plumbing firm."""
    firm = NewFirm.made_up()
    with Visitor(testbed) as outsider, Visitor(testbed, "operator") as registrar:
        register(outsider, firm, phones)
        registrar.log_in(*STAFF["registrar"])
        approve(registrar, firm)
    return firm
