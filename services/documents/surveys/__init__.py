"""Parsing, validation and mapping of as-built surveys (innmåling).

Each format has a parser with `recognises` and `read`; `survey.py` runs the steps. The package runs
in the sandboxed inspection process, so it uses no settings and opens no file after `survey.load()`.
It may import no other feature.
"""
