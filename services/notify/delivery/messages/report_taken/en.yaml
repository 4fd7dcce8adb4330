sms: "{utility}: The duty officer has taken your report, {reference}. Call {phone} if it gets worse."
