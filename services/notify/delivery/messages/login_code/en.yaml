sms: "{code} is your login code for Entreprenørportalen. Valid until {until}. We will never ask you to share it."
