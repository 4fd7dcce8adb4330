"""The probe's requests and events."""
