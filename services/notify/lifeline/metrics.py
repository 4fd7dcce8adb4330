"""The lifeline's Prometheus metrics."""

from prometheus_client import Counter, Gauge

RINGS = Counter("lifeline_rings", "Attempts to call the person on call", ["outcome"])
TEXTS = Counter("lifeline_texts", "SMS to the person on call", ["outcome"])
STAND_DOWNS = Counter("lifeline_stand_downs", "Events that cancelled a lifeline call")
PENDING = Gauge("lifeline_pending", "Spooled reports that have not been paged yet")
STANDBY = Gauge("lifeline_standby_seconds", "How long a due report is left to other lifelines")
BROKER = Gauge("lifeline_broker_connected", "1 while the lifeline is connected to the broker")
