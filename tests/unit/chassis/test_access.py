"""The chassis enforces the access that a request class declares."""

import pytest

from services.cases.contract.operations.fees import AddPrice, GetInvoiceBasis
from services.cases.contract.operations.type_drafts import ExportTypeDraft
from services.chassis.messages import Actor, firm, staff
from services.chassis.messages.refusal import RoleMissing, ScopeMissing

CASEWORKER = Actor(audience="operator", utility="fjordby", roles={"caseworker"})
APPLICANT = Actor(audience="contractor", utility="fjordby", firm_id="f", roles={"applicant"})


def changed(actor, **fields):
    return Actor(**dict(actor) | fields)


@pytest.mark.parametrize(
    ("policy", "actor"),
    [
        (staff(), APPLICANT),
        (staff(), Actor()),
        (staff(), Actor.system("cases")),
        (ExportTypeDraft.access, CASEWORKER),
        (firm("applicant") | staff("approver"), changed(CASEWORKER, roles={"applicant"})),
        (firm("applicant"), changed(APPLICANT, firm_id="")),
    ],
)
def test_a_role_counts_only_for_its_audience(policy, actor):
    with pytest.raises(RoleMissing):
        policy.ensure(actor)


def test_a_key_needs_a_declared_scope_whatever_its_roles():
    key = changed(CASEWORKER, roles={"administrator"}, scopes={"fees:read"})
    GetInvoiceBasis.access.ensure(key)

    with pytest.raises(ScopeMissing):
        AddPrice.access.ensure(key)
    with pytest.raises(ScopeMissing) as refused:
        GetInvoiceBasis.access.ensure(changed(key, scopes={"cases:read"}))
    assert refused.value.facts == {"needs": "fees:read"}
