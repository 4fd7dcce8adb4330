"""Pictures and attachments of published news, seminars and manual chapters.

Imports no other feature.
"""
