sms: "{code} is your code to confirm your new mobile number in Entreprenørportalen. Valid until {until}. Do not share it."
