sms: "{code} is your code to confirm your identity in Entreprenørportalen. Valid until {until}. Do not share it."
