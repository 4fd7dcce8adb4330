"""A firm's or zone's calendar and its iCalendar feeds.

Imports the `seminars` feature.
"""
