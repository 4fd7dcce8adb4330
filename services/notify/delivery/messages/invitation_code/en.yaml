sms: "{code} is your code to confirm your mobile number in Entreprenørportalen. Valid until {until}. Do not share it."
