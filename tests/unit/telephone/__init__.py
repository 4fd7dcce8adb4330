"""The portal's telephone code against the stand-ins for Twilio and Vonage."""
