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
SPOOL_PEERS_CONFIGURED = Gauge("spool_peers_configured", "PEER_URLS other than this gateway's own")
SPOOL_PEERS_REACHABLE = Gauge("spool_peers_reachable", "Other gateways that answer on PEER_PORT")
SPOOL_PEER_BACKLOG = Gauge(
    "spool_peer_backlog", "Reports still to be compared with or sent to the slowest reachable peer"
)
SPOOL_UNREPLICATED = Counter(
    "spool_unreplicated", "Reports, acknowledgements and recordings confirmed without a second copy"
)
SPOOL_PEER_REJECTIONS = Counter(
    "spool_peer_rejections", "Requests rejected on PEER_PORT", ["reason"]
)
