"""As-built surveys (innmåling): parse, check and map them.

Each format has a parser with `recognises` and `read`; `survey.py` runs the steps. The package
runs in the confined inspection process, so it uses no settings and opens no file after
`survey.load()`.
"""
