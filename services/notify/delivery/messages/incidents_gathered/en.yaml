sms: "{place}. {description} Tel. {phone}. Other recent reports: {more}. See them in the portal, or reply 1 to acknowledge one at a time. {link}"
