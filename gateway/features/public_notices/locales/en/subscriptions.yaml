subscription:
  title: Get water alerts
  lead: Get an SMS or email when the water is shut off or must be boiled where you live. It is free.
  search: Address
  search_help: Enter the street and house number.
  find: Find the address
  choose: Choose the address
  more: Is your address missing? Search with the house number.
  not_found: We cannot find the address. Check the spelling and try again.
  outside: The address is outside our area.
  unavailable: The address register is not responding. Try again shortly.
  recipient: Mobile number or email
  recipient_help: We send you a code or a link to confirm with.
  stored: We store the address and your number or email until you unsubscribe, and use them only for the alerts.
  privacy: Read about privacy
  send: Subscribe
  code_title: Enter the code from the SMS
  code_words: The code is valid for ten minutes. If it does not arrive, go back and subscribe again.
  code: Code
  mailed: Check your email
  mailed_words: Confirm with the link in the email within 24 hours.
  confirm_title: Do you want water alerts?
  confirm: Confirm
  confirmed: You are subscribed
  confirmed_words: We will alert you when a notice concerns the address. Every alert has a link to unsubscribe.
  end_title: Do you want to unsubscribe?
  end_words: The alerts stop for every address that you follow with this number or email.
  end: Unsubscribe
  ended: You are unsubscribed
  ended_words: We have deleted the subscription and will send no more alerts.
  reach: "Residents who will be alerted: {number}"
  sending_time: "Sending takes about {minutes} min."
  not_offered: No residents get an SMS or a mail, because address alerts are off. Notify those affected in another way.
  no_area: No residents are alerted unless the area is drawn on the map.
