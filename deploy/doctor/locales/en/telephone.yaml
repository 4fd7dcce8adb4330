twilio:
  title: Twilio
  rejected: Twilio rejects the account ({error}). Correct TWILIO_ACCOUNT_SID and TWILIO_AUTH_TOKEN, and check that the account is active.
  no_answer: Twilio gives no usable answer ({error}). Check that the firewall allows api.twilio.com and voice.twilio.com.
  inactive: The account in TWILIO_ACCOUNT_SID is {status}. Pay or reopen it in Twilio's console.
  trial: The account in TWILIO_ACCOUNT_SID is a trial, which reaches only verified numbers. Upgrade it.
  low_balance: The balance is {sum}. Add funds and turn on automatic recharge.
  no_calls_to_norway: The account may not call Norway. Enable Norway under Voice, Settings, Geo permissions.
  not_our_number: The account has no number {number}. Set TWILIO_FROM to one of its numbers, with + and the country code.
  no_voice: "{number} cannot make calls. Set TWILIO_FROM to a number with both Voice and SMS."
  no_sms: "{number} cannot send SMS. Set TWILIO_FROM to a number with both Voice and SMS."
  overridden: "{number} is connected to a TwiML app or a SIP trunk, so its webhooks are ignored. Configure it with webhooks."
  wrong_webhook: Set "{field}" of {number} to {url} with HTTP POST.
  no_retries: Twilio does not retry "{field}" of {number} after an error. Set it to {url}
  no_duty_number: No Twilio number connects callers to the person on call. If one should, set its "A call comes in" to {url} followed by the utility's code.
  wrong_fallback: Set "Primary handler fails" of {number} to {url} followed by the name of the file {utility}-….xml in /data/lifeline/fallback, with HTTP GET. The name changes with TWILIO_AUTH_TOKEN.
  copied_fallback: The fallback of {number} is not below {url}. The other server needs a current copy of the whole folder, and the rule for DialBridged in the telephone manual.
  not_configured: Twilio is not used.
vonage:
  title: Vonage
  not_configured: There is no second telephone provider. Set VONAGE to add one.
  rejected: Vonage rejects the application ({error}). Correct application_id and private_key in VONAGE, and check that it has the Voice capability.
  no_answer: Vonage gives no usable answer ({error}). Check the url in VONAGE and the firewall.
  no_signature_secret: Without signature_secret in VONAGE, the portal rejects every webhook from Vonage. Copy it from Vonage's API settings.
  bad_number: '"{number}" is not a phone number with a country code and no spaces. Correct number in VONAGE.'
test_sms:
  title: Test SMS
  arrived: "{provider} delivered the SMS."
  accepted: "{provider} accepted the SMS. Check that it arrived."
  unconfirmed: "{provider} accepted the SMS but has not confirmed delivery. Check the phone and the provider's log."
  account: "{provider} rejects the account ({error}). Check {setting}, the balance and the SMS geo permissions."
  failed: The SMS through {provider} failed ({error}). Check the number, and look up the code at the provider.
  no_provider: No provider sends SMS.
test_call:
  title: Test call
  arrived: The call through {provider} was answered. The portal's webhooks work if you could press 1 and heard "Varslingen virker".
  accepted: "{provider} accepted the call. Check that the phone rings, and press 1."
  unconfirmed: "{provider} accepted the call but has not reported an answer. Check the provider's log."
  account: "{provider} rejects the account ({error}). Check {setting}, the balance and the voice geo permissions."
  failed: The call through {provider} was not answered ({error}). Check the number, and whether the carrier blocks our caller ID.
  no_provider: No provider places calls.
sveve:
  title: Sveve
  not_configured: Sveve is not used.
  rejected: Sveve rejects the account ({error}). Correct user and password in SVEVE, and check the balance.
  no_answer: Sveve gives no usable answer ({error}). Check the firewall.
  no_report_secret: Without report_secret in SVEVE, the portal rejects every delivery report.
