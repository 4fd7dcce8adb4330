"""The inspector: a background process that inspects files and renders letters and previews.

May import every feature of the documents service, but not `service` or `bring_files`.
"""
