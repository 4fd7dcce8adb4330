"""Script that converts `document.dxf` in the working directory to `document.pdf`.

The whole model is drawn on one sheet whose longest side is that of A1.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

import pikepdf
from ezdxf import recover
from ezdxf.addons.drawing.backend import BackendInterface, BkPath2d, BkPoints2d
from ezdxf.addons.drawing.config import BackgroundPolicy, Configuration, ImagePolicy
from ezdxf.addons.drawing.frontend import Frontend
from ezdxf.addons.drawing.properties import BackendProperties, RenderContext
from ezdxf.addons.drawing.recorder import Player, Recorder
from ezdxf.document import Drawing
from ezdxf.lldxf.const import DXFValueError
from ezdxf.math import Matrix44, Vec2
from ezdxf.path import Command

POINTS_PER_MM = 72 / 25.4
LONGEST_SIDE = 841 * POINTS_PER_MM
MARGIN = 10 * POINTS_PER_MM
MIN_LINE_WIDTH = 0.13
"""The minimum line width in millimetres."""
WHITE = "1.00 1.00 1.00"
NO_OP: Any = lambda *_: None  # noqa: E731 - no-op for unused backend methods


def main() -> None:
    """Convert the drawing. Raises ezdxf's errors, and ValueError if the drawing is empty."""
    document, _ = recover.readfile("document.dxf")
    _define_missing_layers(document)
    player, lines = _record(document), _PdfBackend()
    size = _place(player)
    player.replay(lines)
    sheet = pikepdf.new()
    sheet.add_blank_page(page_size=size).contents_add("\n".join(lines.drawn).encode())
    sheet.save(Path("document.pdf"))


def _define_missing_layers(document: Drawing) -> None:
    """Define each layer that is used but undefined, which ezdxf would otherwise draw in white.

    A DXF file need not have a layer table.
    """
    used = {each.dxf.layer for each in document.entitydb.values() if each.dxf.hasattr("layer")}
    for name in used:
        if name not in document.layers:
            with suppress(DXFValueError):  # not a legal name; `_pen` still makes its lines visible
                document.layers.add(name)


def _record(document: Drawing) -> Player:
    """Draw the model space, or the first sheet with content when the model is empty."""
    looks = Configuration(background_policy=BackgroundPolicy.WHITE, image_policy=ImagePolicy.IGNORE)
    for name in document.layout_names_in_taborder():
        drawn = Recorder()
        Frontend(RenderContext(document), drawn, config=looks).draw_layout(document.layout(name))
        if drawn.player().bbox().has_data:
            return drawn.player()
    raise ValueError("nothing is drawn")


def _place(player: Player) -> tuple[float, float]:
    """Translate and scale the drawing onto its sheet, and return the sheet's size in points.

    PDF numbers are not precise enough for raw map coordinates.
    """
    box = player.bbox()
    scale = LONGEST_SIDE / (max(box.size.x, box.size.y) or 1)
    size = box.size.x * scale + 2 * MARGIN, box.size.y * scale + 2 * MARGIN
    to_corner = Matrix44.translate(-box.extmin.x, -box.extmin.y, 0)
    player.transform(to_corner @ Matrix44.scale(scale) @ Matrix44.translate(MARGIN, MARGIN, 0))
    return size


class _PdfBackend(BackendInterface):
    """An ezdxf backend that emits PDF path operators (ISO 32000-1, 8.5)."""

    def __init__(self) -> None:
        self.drawn = ["1 J 1 j"]

    def draw_point(self, pos: Vec2, properties: BackendProperties) -> None:
        """Draw a point as a zero-length line."""
        self.draw_solid_lines([(pos, pos)], properties)

    def draw_line(self, start: Vec2, end: Vec2, properties: BackendProperties) -> None:
        self.draw_solid_lines([(start, end)], properties)

    def draw_solid_lines(
        self, lines: Iterable[tuple[Vec2, Vec2]], properties: BackendProperties
    ) -> None:
        """Draw unconnected line segments."""
        drawn = " ".join(f"{_at(start)} m {_at(end)} l" for start, end in lines)
        self.drawn.append(f"{_pen(properties)} {drawn} S")

    def draw_path(self, path: BkPath2d, properties: BackendProperties) -> None:
        """Stroke a path of lines and curves."""
        self.drawn.append(f"{_pen(properties)} {_outline(path)} S")

    def draw_filled_paths(self, paths: Iterable[BkPath2d], properties: BackendProperties) -> None:
        """Fill paths that may have holes, including text glyphs."""
        self.drawn.append(f"{_colour(properties)} rg {' '.join(map(_outline, paths))} f*")

    def draw_filled_polygon(self, points: BkPoints2d, properties: BackendProperties) -> None:
        first, *others = points.vertices()
        sides = " ".join(f"{_at(each)} l" for each in others)
        self.drawn.append(f"{_colour(properties)} rg {_at(first)} m {sides} f*")

    set_background = draw_image = configure = clear = finalize = NO_OP
    enter_entity = exit_entity = NO_OP


def _colour(properties: BackendProperties) -> str:
    parts = (int(properties.color[at : at + 2], 16) for at in (1, 3, 5))
    return " ".join(f"{part / 255:.2f}" for part in parts)


def _pen(properties: BackendProperties) -> str:
    width = max(properties.lineweight, MIN_LINE_WIDTH) * POINTS_PER_MM
    colour = _colour(properties)
    return f"{'0 0 0' if colour == WHITE else colour} RG {width:.2f} w"  # draw white as black


def _outline(path: BkPath2d) -> str:
    content, here = [f"{_at(path.start)} m"], path.start
    for step in path.commands():
        if step.type in (Command.MOVE_TO, Command.LINE_TO):
            content.append(f"{_at(step.end)} {'m' if step.type == Command.MOVE_TO else 'l'}")
        else:
            content.append(f"{_at(*_controls(step, here), step.end)} c")
        here = step.end
    return " ".join(content)


def _controls(curve: Any, start: Vec2) -> Sequence[Vec2]:
    """Return a curve's two cubic control points. PDF has no quadratic curves."""
    if curve.type == Command.CURVE4_TO:
        return curve.ctrl1, curve.ctrl2
    return [end + (curve.ctrl - end) * (2 / 3) for end in (start, curve.end)]


def _at(*points: Vec2) -> str:
    return " ".join(f"{point.x:.2f} {point.y:.2f}" for point in points)


if __name__ == "__main__":
    main()
