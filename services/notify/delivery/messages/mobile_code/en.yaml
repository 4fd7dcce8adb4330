sms: "{code} is the code that makes this your new mobile number in Entreprenørportalen. Valid until {until}. Do not share it."
