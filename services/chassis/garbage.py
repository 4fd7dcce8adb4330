"""Tuning of Python's cyclic garbage collector for a long-running server."""

import gc

YOUNG_OBJECTS = 20_000
"""Net allocations between collections. One request exceeds Python's default of 700."""


def freeze_what_is_loaded() -> None:
    """Exclude all existing objects from garbage collection; call this after start-up.

    Scanning every module, model and route pauses the process for 0.2 s and frees nothing. Later
    collections are made rarer, so that most objects are freed by reference counting before one.
    """
    gc.set_threshold(YOUNG_OBJECTS)
    gc.freeze()
