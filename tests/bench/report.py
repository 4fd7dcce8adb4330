"""The result of a measurement, for the terminal and for the results file."""

from __future__ import annotations

import os
import platform
import statistics
from dataclasses import asdict, dataclass, field
from pathlib import Path

from services.chassis import clock
from tests.support.runs import store_results


def quantile(series: list[float], share: float) -> float:
    """Return the nearest-rank quantile; `share` is between 0 and 1."""
    ordered = sorted(series)
    return ordered[min(len(ordered) - 1, int(share * len(ordered)))]


@dataclass(frozen=True)
class Result:
    """A measured figure, its aim, and the raw series of the run."""

    what: str
    aim: str
    measured: str
    met: bool
    series: dict[str, list[float]] = field(default_factory=dict)
    unit: str = "ms"
    load: tuple[float, float, float] = field(default_factory=os.getloadavg)

    def line(self) -> str:
        """Format the result as one line for the terminal."""
        verdict = "met" if self.met else "MISS"
        spreads = "; ".join(
            f"{name}: n={len(values)} p50={statistics.median(values):.2f} "
            f"p95={quantile(values, 0.95):.2f} min={min(values):.2f} max={max(values):.2f} "
            f"{self.unit}"
            for name, values in self.series.items()
        )
        load = " ".join(f"{value:.2f}" for value in self.load)
        return f"{verdict}: {self.what}: {self.measured} (aim {self.aim}) | {spreads} | load {load}"


def store(benchmark: str, results: list[Result]) -> Path:
    """Store the results with their raw series, replacing the benchmark's previous run."""
    run = {
        "at": clock.now().isoformat(timespec="seconds"),
        "machine": f"{os.cpu_count()} cores, {platform.machine()}",
        "results": [asdict(result) for result in results],
    }
    return store_results("bench.json", {benchmark: run})
