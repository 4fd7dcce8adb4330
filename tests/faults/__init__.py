"""Mutation testing: `make faults` injects one fault at a time and counts those detected."""
