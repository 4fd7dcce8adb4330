"""What one utility learns about a firm never changes where another utility's mail goes."""

from __future__ import annotations

import pytest

from services.cases.contract.events.deficiencies import InformationRequested
from services.chassis.db.transaction import begin
from services.identity.contract.events.firms import (
    FirmApproved,
    FirmChanged,
    FirmRegistered,
    FirmRejected,
    FirmSuspended,
    SuspensionLifted,
)
from services.identity.contract.types.firms import FirmEmails
from services.notify.directory import store as contacts
from services.notify.news.store import subscribers
from tests.storage.notify.case_events import FIRM, FIRM_EMAIL, ITEMS, approved, happened, local
from tests.storage.notify.driver import SYSTEM, UTILITY

OTHER, OTHER_EMAIL = "vestvik", "fremmed@annet.example"
THERE = FIRM | {"revision": 9, "emails": FirmEmails(post=OTHER_EMAIL), "language": "en"}
THERE |= {"name": "Et annet navn AS", "professions": ["entreprenor"]}
JUDGED = {name: value for name, value in THERE.items() if name != "professions"}
AT_THE_OTHER_UTILITY = [
    FirmRegistered(municipality="Vestvik", **THERE),
    FirmApproved(**THERE),
    FirmChanged(status="approved", **THERE),
    FirmRejected(reason="Ukjent", **JUDGED),
    FirmSuspended(reason="Ubetalt", **JUDGED),
    SuspensionLifted(**JUDGED),
]


@pytest.mark.parametrize("order", [1, -1], ids=["afterwards", "arriving first"])
@pytest.mark.parametrize("event", AT_THE_OTHER_UTILITY, ids=lambda event: type(event).__name__)
def test_each_utility_uses_the_details_that_the_firm_gave_it(driver, event, order):
    for each, utility in [(approved(), UTILITY), (event, OTHER)][::order]:
        driver.consume(each, utility=utility)
    letter = {"letter": 1, "severity": "minor", "due_at": local(2040, 9, 17, 22), "items": ITEMS}
    for utility in (UTILITY, OTHER):
        driver.consume(happened(InformationRequested, contact=None, **letter), utility=utility)

    sent = [each for each in driver.deliveries() if each.message == "information_requested"]
    assert [(each.utility, each.recipient, each.language) for each in sent] == [
        (UTILITY, FIRM_EMAIL, "nn"),
        (OTHER, OTHER_EMAIL, "en"),
    ]
    with begin(SYSTEM) as work:
        session = work.session
        assert contacts.approved_firms(session, UTILITY) == [FIRM["firm_id"]]
        assert contacts.approved_firm(session, UTILITY, FIRM["orgnr"]).name == FIRM["name"]
        assert subscribers.professions_of_firms(session, UTILITY) == [(FIRM_EMAIL, ["rorlegger"])]
