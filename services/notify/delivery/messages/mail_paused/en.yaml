sms: "The portal cannot send e-mail. Ask IT operations to check {setting}. {link}"
