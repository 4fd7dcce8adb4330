"""Database queries for deliveries, callbacks, account faults and preferences."""
