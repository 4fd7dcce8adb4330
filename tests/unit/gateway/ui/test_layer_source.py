"""A firm's map asks for the utility's pipes only where it may get them."""

from gateway.ui.layer_source import layer_source
from services.cases.contract.types.case import CaseView
from services.chassis.messages import Actor


def test_a_firm_gets_the_pipes_of_approved_work_only():
    cases = [CaseView.model_construct(case_id="c1", sees_pipes=each) for each in (True, False)]
    firm = Actor(audience="contractor")
    assert [layer_source(firm, case) for case in cases] == ["/api/v1/cases/c1/pipes", ""]
