"""The gateway's Prometheus metrics."""

from prometheus_client import Counter, Gauge, Histogram

HTTP_REQUESTS = Counter("http_requests", "HTTP requests handled", ["method", "route", "status"])
HTTP_SECONDS = Histogram(
    "http_seconds",
    "Request duration, excluding event streams and delayed refusals",
    ["route"],
    buckets=(0.005, 0.01, 0.02, 0.04, 0.06, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30),
)
EVENT_STREAMS = Gauge("event_streams", "Open event streams", ["portal"])
SPOOL_WAITING = Gauge("spool_waiting", "Emergency reports not yet forwarded to notify")
SPOOL_OLDEST_SECONDS = Gauge(
    "spool_oldest_seconds", "Age of the oldest unforwarded emergency report"
)
EMERGENCIES = Counter("emergencies", "Emergency reports received")
HEARTBEATS = Counter("heartbeats", "Heartbeats to the external monitor", ["outcome"])
WEBHOOKS_REFUSED = Counter("webhooks_refused", "Webhooks with an invalid signature")
