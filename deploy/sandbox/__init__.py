"""Simulators of the external services: telephony, email, SSO, public registers and maps.

The demo and tests use them instead of Twilio, Vonage, Brønnøysund, Kartverket and a mail server.
Production differs only in configuration.
"""
