"""The full demo: a year of cases, orders and incidents, created before the services start.

Each service's own operations, event handlers and periodic tasks run in a worker process (`worker`)
whose clock is set back with CLOCK_OFFSET. `cluster` replaces the broker, and `timeline` runs the
scenarios ("stories") in chronological order. The content is in the YAML files of this package.
"""
