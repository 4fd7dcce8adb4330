"""Firm search, registration, profiles and qualifications, and their review by registrars.

Imports no other feature.
"""
