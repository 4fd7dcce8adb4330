"""What a firm's pages say and do after the approval."""

import pytest

from services.cases.contract.operations.completion import CheckItem, GetChecklist, TakeBackFile
from services.cases.contract.operations.orders import CompleteOrder
from tests.storage.lives.test_public_notice_times import Outage


@pytest.mark.parametrize(
    ("item", "warning", "remaining"),
    [("trench_photos", "kommer i tillegg", 2), ("as_built_plan", "erstatter alle", 1)],
)
def test_a_returned_items_photos_remain_and_its_drawings_are_replaced(
    life, item, warning, remaining
):
    life.approve()
    path = f"/saker/{life.case.case_id}/dokumentasjon"
    files = [life.town.upload(name) for name in ("1.pdf", "2.pdf")]
    life.town.post(f"{path}/{item}", {f"{item}.documents": files[0]}, who="a")
    life.call("staff", CheckItem(**life.on, item=item, approved=False, reason="Kranen mangler"))
    shown = life.town.shown(path, "a")
    life.town.post(f"{path}/{item}", {f"{item}.documents": files[1]}, who="a")

    [now] = [x for x in life.call("a", GetChecklist(**life.on)).items if x.item == item]
    assert (now.document_ids, warning in shown) == (files[-remaining:], True)
    life.call("a", TakeBackFile(**life.on, item=item, document_id=now.document_ids[0]))


@pytest.mark.parametrize("part", ["", "/del"])
def test_the_page_says_that_the_water_is_off_although_its_turn_on_is_ordered(life, part):
    outage, path = Outage(life), f"/saker/{life.case.case_id}{part}"
    assert "Vannet er stengt nå" not in life.town.shown(path, "a")
    outage.do(CompleteOrder, "shut_off")

    assert "Vannet er stengt nå" in life.town.shown(path, "a")


def test_an_approved_case_says_how_to_call_the_work_off(life):
    life.approve()

    assert "så avslutter vi den" in life.town.shown(f"/saker/{life.case.case_id}", "a")
