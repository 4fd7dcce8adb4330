sms: "{code} is the code that links this mobile number to your user in Entreprenørportalen. Valid until {until}. Do not share it."
