sms: "{said}"
