sms: "{utility}: The duty officer has acknowledged report {reference}. Call {phone} if it worsens."
