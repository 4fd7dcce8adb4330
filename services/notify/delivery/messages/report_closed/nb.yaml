sms: "{utility}: Hendelsen du meldte, {reference}, er avsluttet. Ring {phone} ved feil."
