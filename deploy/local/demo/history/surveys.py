"""SOSI surveys that follow a demo case's form, or that deviate from it on purpose."""

from __future__ import annotations

from typing import Any

from deploy.local.demo.history.forms import CONTENT, ROUTE, Form

OBJECT_TYPES = {"water": "Vannledning", "foul": "Spillvannsledning"}
MATERIALS = {"pe": "PE100 RC", "pvc": "PVC-U"}
PIPE_SPACING = 0.4
"""Metres between the pipes in a trench."""
DISPLACEMENT = 6.5
"""How far a deviating survey's connection is from the planned one, in metres."""


def survey(form: Form) -> bytes:
    """Return the survey. With `built_otherwise`, the water pipe and the connection differ."""
    deviates = form.variant.get("built_otherwise", False)
    route = list(ROUTE)
    if deviates:
        route[-1] = (route[-1][0] + DISPLACEMENT, route[-1][1])
    lines = [
        *(".HODE", "..TEGNSETT UTF-8", "..TRANSPAR", "...KOORDSYS 22", "...ORIGO-NØ 0 0"),
        *("...ENHET 0.01", "...VERT-DATUM NN2000", "..SOSI-VERSJON 4.5"),
        *(".PUNKT 1:", "..OBJTYPE Kum", "..NØH", _position(form, *route[0], 23.95)),
        *(".PUNKT 2:", "..OBJTYPE Anboring", "..NØH", _position(form, *route[-1], 21.8)),
    ]
    for number, pipe in enumerate(_pipes(form)):
        dimension = 25 if deviates and pipe["service"] == "water" else pipe["dimension"]
        lines += [
            f".KURVE {number + 3}:",
            f"..OBJTYPE {OBJECT_TYPES[pipe['service']]}",
            f"..DIMENSJON {dimension}",
            f'..MATERIAL "{MATERIALS[pipe["material"]]}"',
            "..NØH",
            *(
                _position(form, east + PIPE_SPACING * number, north, 22.1 - 0.15 * step)
                for step, (east, north) in enumerate(route)
            ),
        ]
    return "\n".join([*lines, ".SLUTT\n"]).encode()


def _pipes(form: Form) -> list[dict[str, Any]]:
    answers = {**CONTENT["defaults"], **form.variant}
    if "pipe_dimension" not in form.variant:
        return list(answers["pipes"])
    *smaller, largest = answers["pipe_services"]
    sizes = {**dict.fromkeys(smaller, 32), largest: answers["pipe_dimension"]}
    return [
        {"service": service, "dimension": size, "material": "pe" if service == "water" else "pvc"}
        for service, size in sizes.items()
    ]


def _position(form: Form, east: float, north: float, height: float) -> str:
    """Return a position, given in metres from the site, in centimetres of UTM zone 32."""
    site_east, site_north = form.site.in_metres
    return " ".join(
        str(round(100 * each)) for each in (site_north + north, site_east + east, height)
    )
