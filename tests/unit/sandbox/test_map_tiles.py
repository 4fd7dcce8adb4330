"""The fake map tiles match the positions of the fake addresses."""

from xml.etree import ElementTree

import pytest

from deploy.sandbox.map_tiles import SIZE, Tile

from .outside import Sandbox

EKSEMPELVEIEN_14 = (60.39292, 5.3221)


def tile_of(z: int) -> tuple[int, int]:
    x, y = Tile(z, 0, 0).pixel(*EKSEMPELVEIEN_14)
    return int(x // SIZE), int(y // SIZE)


def test_tiles_use_standard_xyz_numbering() -> None:
    assert Tile(0, 0, 0).pixel(0, 0) == (128, 128), "the equator at Greenwich is the middle"
    assert Tile(5, 0, 0).pixel(85.05112878, -180) == (0, 0), "the first corner is far northwest"
    assert tile_of(14) == (8434, 4721)


@pytest.mark.parametrize(
    ("z", "street", "number"), [(18, True, True), (15, True, False), (8, False, False)]
)
def test_tile_labels_depend_on_the_zoom_level(
    sandbox: Sandbox, z: int, *, street: bool, number: bool
) -> None:
    x, y = tile_of(z)
    answer = sandbox.http.get(f"/kart/{z}/{x}/{y}.svg")
    assert answer.headers["content-type"] == "image/svg+xml"
    words = [each.text for each in ElementTree.fromstring(answer.text).iter() if each.text]  # noqa: S314 - our own
    assert ("Eksempelveien" in words, "14" in words) == (street, number)


def test_zoom_beyond_the_maximum_is_refused(sandbox: Sandbox) -> None:
    assert sandbox.http.get("/kart/21/0/0.svg").status_code == 422
