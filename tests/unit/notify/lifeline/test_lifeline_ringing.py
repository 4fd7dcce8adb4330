"""The calls and SMS with which the lifeline (the fallback pager) reaches the person on call."""

from __future__ import annotations

from pathlib import Path
from unittest.mock import Mock

import pytest

from services.notify.delivery.rules.outcome import Accepted, NotTaken
from services.notify.lifeline.on_call import OnCallList
from services.notify.lifeline.replicas import Replicas
from services.notify.lifeline.ringing import Dialler
from services.notify.lifeline.spool import Spool
from tests.unit.notify.lifeline.test_lifeline_disk import REPORT


@pytest.fixture
def telephone() -> Mock:
    return Mock(ring=Mock(return_value=Accepted("CA1")), text=Mock(return_value=Accepted("SM1")))


@pytest.fixture
def dialler(tmp_path: Path, telephone: Mock) -> Dialler:
    on_call = OnCallList(tmp_path, ["+4799900001"])
    return Dialler(Spool(tmp_path), on_call, telephone, Replicas(tmp_path))


@pytest.mark.parametrize(
    ("source_counts", "expected"),
    [([1], "Vannet spruter"), ([9], "Vannet spruter"), ([7, 8, 9], "2 meldinger til")],
)
def test_one_sms_accompanies_a_call_about_a_report_or_a_batch(
    dialler, telephone, source_counts, expected
):
    reports = [
        REPORT.model_copy(update={"reference": f"A-22222{count}", "source_count": count})
        for count in source_counts
    ]
    assert dialler.ring(reports, 0)
    [sms] = telephone.text.call_args_list
    assert expected in sms.args[1]


def test_rejected_calls_neither_use_up_the_limit_nor_repeat_the_sms(dialler, telephone):
    telephone.ring.return_value = NotTaken("not reached")
    for tries in range(5):
        dialler.ring([REPORT.model_copy(update={"source_count": 9})], tries)
    assert (telephone.ring.call_count, telephone.text.call_count) == (5, 1)
