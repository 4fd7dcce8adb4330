sms: "{place}. {description} Tel. {phone}. Also received in a short time: {more}. See them all in the portal, or reply 1 to take them. {link}"
