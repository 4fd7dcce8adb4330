sms: The portal cannot send email. Ask IT operations to check {setting}. {link}
