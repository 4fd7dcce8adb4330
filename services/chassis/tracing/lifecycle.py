"""Start and stop this process's tracing, as the standard `OTEL_*` variables configure it."""

from __future__ import annotations

import os
from typing import TYPE_CHECKING

from services.chassis.logging import logger

if TYPE_CHECKING:
    from services.chassis.tracing.sdk import Recorder

log = logger(__name__)
PROTOCOL = "http/protobuf"
FLUSH_SECONDS = 2.0

recorder: Recorder | None = None
"""None while tracing is off."""


def start(process: str) -> None:
    """Start tracing if an endpoint is configured; `process` becomes `service.name`.

    An invalid configuration is logged and leaves tracing off: it must not stop the portal.
    """
    global recorder  # noqa: PLW0603 - one per process, read on every call
    is_disabled = _variable("SDK_DISABLED") == "true" or _variable("TRACES_EXPORTER") == "none"
    endpoint = _exporter_variable("ENDPOINT")
    if is_disabled or not endpoint:
        return
    if not endpoint.startswith(("http://", "https://")):
        log.error("tracing_not_started", problem="the OTLP endpoint must be an http(s) URL")
        return
    if _exporter_variable("PROTOCOL") not in ("", PROTOCOL):
        log.error("tracing_not_started", problem=f"the OTLP protocol must be {PROTOCOL}")
        return
    try:
        from services.chassis.tracing.sdk import Recorder  # lazy import: the SDK is large

        recorder = Recorder(process)
    except Exception:
        log.exception("tracing_not_started")
    else:
        log.info("tracing_started")


def stop() -> None:
    """Export the remaining spans. Blocks for at most `FLUSH_SECONDS`, and then abandons them."""
    global recorder
    stopped, recorder = recorder, None
    if stopped is not None and not stopped.shut_down(FLUSH_SECONDS):
        log.warning("spans_not_flushed")


def is_on() -> bool:
    """Return whether this process records spans."""
    return recorder is not None


def traceparent() -> str | None:
    """Return the current span's W3C `traceparent`, to store or send; None outside a trace."""
    return None if recorder is None else recorder.traceparent()


def _exporter_variable(name: str) -> str:
    return _variable(f"EXPORTER_OTLP_TRACES_{name}") or _variable(f"EXPORTER_OTLP_{name}")


def _variable(name: str) -> str:
    return os.environ.get(f"OTEL_{name}", "").strip().lower()
