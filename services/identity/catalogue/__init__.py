"""Bundled reference data: professions, qualifications, common passwords and shared mailbox
names.
"""
