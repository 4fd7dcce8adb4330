sms: "{utility}: Your report {reference} is closed. Call {phone} if the fault remains."
