sms: "{code} is the code that confirms it is you in Entreprenørportalen. Valid until {until}. Do not share it."
