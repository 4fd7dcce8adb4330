"""The town of the generated cases: 358,000 properties on a 15 km square around the demo's.

With a million cases, a property has three on average. `LARGE` properties, such as housing
cooperatives, have about fifty.
"""

from __future__ import annotations

from random import Random
from typing import Any

STREETS = (
    *("Eksempelveien", "Vannverksgata", "Kumlokkvegen", "Grøftebråtet", "Stikkledningen"),
    *("Muffesvingen", "Ventilgata", "Hydrantveien", "Trykkstøtet", "Brønnsgården"),
    *("Sluseveien", "Spillvannsgata", "Overvannsløkka", "Målerveien", "Tæringsbakken"),
    *("Pumpekroken", "Røraksen", "Sandfangsveien", "Tanksvingen", "Åpningsgata"),
)
KOMMUNENR = "4601"
GNRS, BNRS = range(1, 400), range(1, 900)
CENTRE = (60.3913, 5.3221)
PLOT = (0.000225, 0.000455)
"""The side of a plot, 25 m, in degrees of latitude and of longitude."""
FARMS_ACROSS, PLOTS_ACROSS = 20, 30
"""Each gnr is a square of 30 by 30 plots, and the town is 20 by 20 such squares."""
LARGE = [(gnr, 450) for gnr in GNRS]
LARGE_SHARE, SECOND_SHARE = 0.02, 0.1
"""The shares of cases that are on a large property, and that also name a neighbouring one."""


def place(gnr: int, bnr: int) -> dict[str, Any]:
    """Return a property as a form stores it, always with the same address and position."""
    farm, plot = divmod(gnr, FARMS_ACROSS), divmod(bnr, PLOTS_ACROSS)
    middle = FARMS_ACROSS * PLOTS_ACROSS / 2
    lat, lon = (
        round(CENTRE[axis] + (farm[axis] * PLOTS_ACROSS + plot[axis] - middle) * PLOT[axis], 6)
        for axis in (0, 1)
    )
    address = f"{STREETS[(gnr + bnr // 199) % len(STREETS)]} {bnr % 199 + 1}"
    numbers = {"kommunenr": KOMMUNENR, "gnr": gnr, "bnr": bnr, "fnr": 0, "snr": 0}
    return {**numbers, "address": address, "lat": lat, "lon": lon}


def pick_places(dice: Random) -> list[dict[str, Any]]:
    """Choose the one or two properties of a case."""
    is_large = dice.random() < LARGE_SHARE
    gnr, bnr = dice.choice(LARGE) if is_large else (dice.choice(GNRS), dice.choice(BNRS))
    has_second = dice.random() < SECOND_SHARE
    return [place(gnr, each) for each in ((bnr, bnr % BNRS[-1] + 1) if has_second else (bnr,))]


def property_text(places: list[dict[str, Any]]) -> str:
    """Return the properties as `Case.property_text` holds them."""
    line = "{address} {kommunenr}-{gnr}/{bnr} {gnr}/{bnr} gnr. {gnr} bnr. {bnr}"
    return " ".join(line.format_map(each) for each in places)


def route_from(start: dict[str, Any]) -> list[dict[str, float]]:
    """Return a drawn trench of 20 m from a property to its street."""
    lat, lon = start["lat"], start["lon"]
    return [{"lat": lat, "lon": lon}, {"lat": round(lat + PLOT[0] * 0.8, 6), "lon": lon}]
