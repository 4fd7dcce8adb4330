"""Transition tables of the case lifecycles, which `lifecycle.py` assembles."""
