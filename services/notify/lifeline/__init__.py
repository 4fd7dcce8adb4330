"""The lifeline: a fallback process that pages the person on call when notify has not.

It needs only the spool folder and the telephony provider, not the broker, the database or any other
process. Nothing else in notify imports it.
"""
