"""A figure on the statistics page leads to its cases in the queue."""

from __future__ import annotations

from tests.journeys.cases import sent_in


def test_figures_lead_to_their_cases(new_tab, firm_admin, staff):
    answered, waiting = (sent_in(firm_admin, "RORM") for _ in range(2))
    staff("caseworker").act(answered["case_id"], "accept_notice")
    approver = new_tab("approver", "/rapporter")
    for figure, case, other in (("answered", answered, waiting), ("backlog", waiting, answered)):
        link = f"[aria-labelledby=nokkeltall] a[href*='figure={figure}']"
        queue = approver.open("/rapporter").follow(within=link).text()
        assert (case["number"] in queue, other["number"] in queue) == (True, False)
    assert "Restanse" in approver.text("#antall")
    assert other["number"] not in approver.press("Vis", "#filtre").text()
