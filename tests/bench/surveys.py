"""Survey parsing: processor time and peak memory at 50,000 objects, relative to 5,000.

A linear parser gives ratios near 10 and a quadratic one near 100. The two sizes alternate in one
process, so the ratios depend little on the machine. Needs no running system.
"""

from __future__ import annotations

import gc
import statistics
import time
import tracemalloc

from services.documents.surveys.checks import Expected
from services.documents.surveys.survey import load, read_survey
from tests.bench.report import Result
from tests.support.surveys import EAST, NORTH, PIPE, WRITERS

SMALL, LARGE = 5_000, 50_000
ROUNDS = 5
MAX_RATIO = 15.0
EXPECTED = Expected(25832, [[EAST, NORTH]], metres=1000, objects=["kum", "ledning"])


def survey_file(format: str, objects: int) -> bytes:
    """Return a valid survey of one pipe and `objects - 1` manholes on a one-metre grid."""
    manholes = [("KUM", EAST + n % 250, NORTH + n // 250, 12.345) for n in range(objects - 1)]
    return WRITERS[format](manholes, PIPE).encode()


def _read(content: bytes, format: str, objects: int) -> None:
    """Raise unless the whole file was read: a parser that stops early would look fast."""
    survey = read_survey(content, format, EXPECTED)["survey"]
    if not survey["ok"] or sum(survey["objects"].values()) != objects:
        raise RuntimeError(f"The {format} file of {objects} objects was not read whole: {survey}")


def _processor_ms(content: bytes, format: str, objects: int) -> float:
    gc.collect()
    started = time.process_time()
    _read(content, format, objects)
    return (time.process_time() - started) * 1000


def _peak_mb(content: bytes, format: str, objects: int) -> float:
    """Return the peak of Python's allocations, in a run of its own because tracing is slow."""
    gc.collect()
    tracemalloc.start()
    try:
        _read(content, format, objects)
        return tracemalloc.get_traced_memory()[1] / 1e6
    finally:
        tracemalloc.stop()


def _result(what: str, series: dict[int, list[float]], unit: str) -> Result:
    small, large = (statistics.median(series[size]) for size in (SMALL, LARGE))
    return Result(
        f"{what}, {LARGE:,} objects against {SMALL:,}",
        f"<= {MAX_RATIO:.0f}x",
        f"{large / small:.1f}x ({large:.1f} {unit} against {small:.1f} {unit})",
        large / small <= MAX_RATIO,
        {f"{size:,}": values for size, values in series.items()},
        unit,
    )


def measure() -> list[Result]:
    """Return a time ratio and a memory ratio for each format."""
    load()
    results = []
    for format in WRITERS:
        contents = {size: survey_file(format, size) for size in (SMALL, LARGE)}
        times: dict[int, list[float]] = {size: [] for size in contents}
        for _ in range(ROUNDS):
            for size, content in contents.items():
                times[size].append(_processor_ms(content, format, size))
        peaks = {size: [_peak_mb(content, format, size)] for size, content in contents.items()}
        results += [
            _result(f"{format}, processor time", times, "ms"),
            _result(f"{format}, peak memory", peaks, "MB"),
        ]
    return results
