sms: "{name} har ikkje teke over. Du har framleis hendinga: {place}. {link}"
