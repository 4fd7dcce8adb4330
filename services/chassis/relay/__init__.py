"""The outbox relay, which publishes a service's events in order with publisher confirms."""

import zlib

SLEEP_LOCK = zlib.crc32(b"relay rests")
"""Advisory lock held by an idle relay; a transaction that finds it taken sends a NOTIFY."""
