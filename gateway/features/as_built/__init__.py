"""The API routes that compare a survey with its permit and export approved as-built data.

The case pages show the comparison through `gateway/ui/as_built.py`.
"""
