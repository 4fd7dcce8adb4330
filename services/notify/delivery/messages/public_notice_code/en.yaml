sms: "{code} is your code to get water alerts from {utility}. Valid until {until}. Do not share it."
