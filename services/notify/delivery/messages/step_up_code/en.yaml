sms: "{code} is your code to confirm it is you in Entreprenørportalen. Valid until {until}. Do not share it."
