"""Event handlers and batch jobs that apply other services' changes to cases.

The top feature layer: it may import any other feature, and only `service.py` imports it.
"""
