sms: "{utility}: Hendinga du melde, {reference}, er avslutta. Ring {phone} ved feil."
