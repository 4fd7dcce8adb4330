sms: "{code} is your code to link this mobile number to your Entreprenørportalen account. Valid until {until}. Do not share it."
