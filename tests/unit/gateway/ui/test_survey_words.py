"""Survey validation errors are full sentences in every language."""

from __future__ import annotations

from typing import get_args

import pytest

from gateway.ui.surveys import FaultOfLines, fault_message, faults_by_sentence, system_name
from services.chassis.i18n import LANGUAGES, Language
from services.documents.contract.surveys import SurveyFault, SurveyFaultCode, SurveyView

FACTS = {
    "declared": "ISO8859-1",
    "found": "EPSG:25833",
    "kind": "kum",
    "metres": 12345,
    "most": 8388608,
    "named": "99",
    "wanted": "EPSG:5110",
}
"""Every parameter that a survey error can have."""


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("code", get_args(SurveyFaultCode))
def test_every_fault_is_a_sentence(code: SurveyFaultCode, language: Language) -> None:
    output = fault_message(SurveyFault(line=1, code=code, facts=FACTS), language)
    assert output.endswith(".")
    assert "{" not in output
    assert "EPSG" not in output


def test_numbers_names_and_further_lines() -> None:
    far = SurveyFault(line=3, code="far_away", facts=FACTS, more=2)
    assert fault_message(far, "nb") == (
        "Punktet ligger mer enn 12\N{NO-BREAK SPACE}345 meter fra eiendommen i saken. "
        "Det samme gjelder 2 linjer til."
    )


def test_repeated_error_is_shown_once_for_all_its_lines() -> None:
    found = [
        SurveyFault(line=None, code="object_missing", facts={"kind": "kum"}),
        SurveyFault(line=None, code="object_missing", facts={"kind": "sluk"}),
        SurveyFault(line=3, code="height_missing"),
        SurveyFault(line=4, code="swapped"),
        SurveyFault(line=5, code="height_missing", more=7),
    ]
    survey = SurveyView.unread("empty").model_copy(update={"faults": found})

    assert faults_by_sentence(survey, "nb") == [
        FaultOfLines("Dette er ikke målt inn: kum."),
        FaultOfLines("Dette er ikke målt inn: sluk."),
        FaultOfLines("Punktet mangler høyde.", [3, 5], more=7),
        FaultOfLines("Nord og øst er byttet om.", [4]),
    ]


@pytest.mark.parametrize(
    ("code", "name"),
    [
        ("EPSG:25832", "EUREF89 UTM sone 32"),
        ("EPSG:5110", "EUREF89 NTM sone 10"),
        ("EPSG:27393", "NGO 1948 akse 3"),
        ("EPSG:4326", "lengde- og breddegrader"),
    ],
)
def test_coordinate_systems_have_the_names_surveyors_use(code: str, name: str) -> None:
    assert system_name(code, "nb") == name
