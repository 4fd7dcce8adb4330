"""Signed webhooks from the telephony providers, Twilio and Vonage."""
