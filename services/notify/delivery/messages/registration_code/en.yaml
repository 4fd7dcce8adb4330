sms: "{code} is the code that confirms your mobile number in Entreprenørportalen. Valid until {until}. Do not share it."
