"""Adapters for external providers: Twilio and Vonage (SMS and calls), SMTP and IMAP (mail)."""
