sms: "{name} har ikke tatt over. Du har fortsatt hendelsen: {place}. {link}"
