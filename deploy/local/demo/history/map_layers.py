"""Give the demo utility fictional pipes, a restricted area and a form that depends on it."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from deploy.local.demo.history.forms import CONTENT, PLOT
from deploy.local.demo.history.people import People
from deploy.local.demo.history.timeline import Script, Story, Timeline
from services.cases.contract.operations.map_layers import (
    AddLayerObjects,
    FinishLayerImport,
    StartLayerImport,
)
from services.cases.contract.operations.publishing import PublishTypeVersion
from services.cases.contract.types.map_layers import LayerKind, LayerObject, PipeNetwork

CASE_TYPE = Path(__file__).with_suffix(".yaml")
MAINS: tuple[tuple[str, PipeNetwork, str, str], ...] = (
    ("VL", "water", "150", "SJK"),
    ("SP", "sewage", "200", "PVC"),
    ("OV", "stormwater", "315", "BET"),
)
ZONE = [(5.3212, 60.3906), (5.3268, 60.3908), (5.3262, 60.3936), (5.3209, 60.3940)]
"""Covers the lower house numbers of Eksempelveien."""


def story(timeline: Timeline, people: People) -> Story:
    """Import two layers, and publish the utility's own case type."""
    script = Script(timeline, "map_layers")
    yield timeline.at(4, 6)
    administrator = people.staff("administrator")[0]
    zone = LayerObject(paths=[[*ZONE, ZONE[0]]], name="Brønnen i Eksempelveien")
    layers: list[tuple[str, LayerKind, list[LayerObject]]] = [
        ("Ledninger", "pipes", [*_pipes(), *_along_drawn_street()]),
        ("Sikringssoner", "areas", [zone]),
    ]
    for name, kind, objects in layers:
        begun = script.call(StartLayerImport(name=name, kind=kind), administrator).import_id
        script.call(AddLayerObjects(import_id=begun, objects=objects), administrator)
        filename = f"{name.lower()}.sos"
        finish = FinishLayerImport(import_id=begun, name=name, kind=kind, filename=filename)
        script.call(finish, administrator)
    script.call(PublishTypeVersion(source=CASE_TYPE.read_text(encoding="utf-8")), administrator)


def _pipes() -> Iterator[LayerObject]:
    """Lay three mains along each street, and a service pipe to each house."""
    for street in CONTENT["streets"]:
        middle = street["lat"] + PLOT / 2
        for house in range(50):
            lon = street["lon"] + PLOT * house / 2
            to_house = [(lon, middle), (lon, street["lat"] + PLOT * (house % 2))]
            yield LayerObject(
                paths=[to_house],
                name="Stikkledning",
                network="water",
                dimension="32",
                material="PE",
            )
            for place, (name, network, dimension, material) in enumerate(MAINS):
                lat = middle - place * PLOT / 12
                if house % 5 == 0:
                    facts = {"name": name, "dimension": dimension, "material": material}
                    main = [(lon, lat), (lon + PLOT * 2.5, lat)]
                    yield LayerObject(paths=[main], network=network, **facts)


def _along_drawn_street() -> Iterator[LayerObject]:
    """Lay the mains along Eksempelveien as the sandbox's map and address search have it."""
    for place, (name, network, dimension, material) in enumerate(MAINS):
        lon = 5.3219 - place * PLOT / 6
        facts = {"name": name, "dimension": dimension, "material": material}
        yield LayerObject(paths=[[(lon, 60.3905), (lon, 60.3938)]], network=network, **facts)
