"""Keeps Python's collector of cycles away from what a process holds for all its life."""

import gc


def freeze_what_is_loaded() -> None:
    """Call it when the process has started.

    Going through all modules, models and routes stops a process for a fifth of a second, and frees
    nothing.
    """
    gc.freeze()
