sms: "{utility}: We have received your report, {reference}. Call {phone} if it gets worse. See its status: {link}"
