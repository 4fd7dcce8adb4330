"""Exclusion of long-lived objects from Python's cyclic garbage collector."""

import gc


def freeze_what_is_loaded() -> None:
    """Exclude all existing objects from garbage collection; call this after start-up.

    Scanning every module, model and route pauses the process for 0.2 s and frees nothing.
    """
    gc.freeze()
