"""Terminal output of the commands. The only module that prints."""

import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager

REPORT_SECONDS = 15.0


def echo(text: str) -> None:
    """Print and flush, also into a pipe."""
    print(text, flush=True)  # noqa: T201 - command-line output


@contextmanager
def long_step(title: str) -> Iterator[None]:
    """Print the title, and the elapsed time at intervals until the block ends."""
    subject = title.partition(":")[0]  # two steps may run at once
    began, ended = time.monotonic(), threading.Event()

    def report() -> None:
        while not ended.wait(REPORT_SECONDS):
            echo(f"  {subject}: still working ({time.monotonic() - began:.0f} s)")

    echo(title)
    threading.Thread(target=report, daemon=True).start()
    try:
        yield
    finally:
        ended.set()
    echo(f"  {subject}: done ({time.monotonic() - began:.0f} s)")
