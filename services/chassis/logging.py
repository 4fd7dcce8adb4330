"""Structured logging: one line per event, tagged with the trace id of the request."""

from __future__ import annotations

import logging
import sys
from contextlib import AbstractContextManager
from typing import Any

import structlog

from services.chassis.settings import settings


def set_up(process: str) -> None:
    """Configure structlog and the standard library to log in one format to standard output."""
    shared: list[Any] = [
        structlog.contextvars.merge_contextvars,
        structlog.processors.add_log_level,
        structlog.processors.TimeStamper(fmt="iso", utc=True),
        structlog.processors.format_exc_info,
    ]
    renderer: Any = (
        structlog.dev.ConsoleRenderer(colors=False)
        if settings().log_format == "pretty"
        else structlog.processors.JSONRenderer()
    )
    structlog.configure(
        processors=[*shared, renderer],
        wrapper_class=structlog.make_filtering_bound_logger(logging.INFO),
        logger_factory=structlog.WriteLoggerFactory(sys.stdout),
        cache_logger_on_first_use=True,
    )
    handler = logging.StreamHandler(sys.stdout)
    handler.setFormatter(
        structlog.stdlib.ProcessorFormatter(
            foreign_pre_chain=shared,
            processors=[structlog.stdlib.ProcessorFormatter.remove_processors_meta, renderer],
        )
    )
    root = logging.getLogger()
    root.handlers = [handler]
    root.setLevel(logging.INFO)
    for noisy in ("nameko", "twilio", "urllib3", "httpx", "alembic", "uvicorn.access"):
        logging.getLogger(noisy).setLevel(logging.WARNING)
    # pika's warning about a returned message quotes the start of its body
    logging.getLogger("pika.adapters.blocking_connection").setLevel(logging.ERROR)
    # pika logs each lost connection seven times; its callers log it once instead.
    logging.getLogger("pika").setLevel(logging.CRITICAL)
    structlog.contextvars.bind_contextvars(process=process)


def logger(name: str) -> Any:
    """Return a structured logger. Log an event name and fields, never user input."""
    return structlog.get_logger(name)


def traced(trace: str, **facts: Any) -> AbstractContextManager[None]:
    """Add the trace id and `facts` to every line logged inside the block."""
    return _Bound({"trace": trace, **facts})


class _Bound(AbstractContextManager[None]):
    """structlog's `bound_contextvars`, without its scan of all context variables."""

    def __init__(self, facts: dict[str, Any]) -> None:
        self._facts = facts

    def __enter__(self) -> None:
        self._tokens = structlog.contextvars.bind_contextvars(**self._facts)

    def __exit__(self, *_failure: object) -> None:
        structlog.contextvars.reset_contextvars(**self._tokens)
