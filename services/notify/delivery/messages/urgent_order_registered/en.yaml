sms: "{kind}, {place}: we are coming now. Order {order}. Send in your notice as soon as the work is safe: {link}"
email:
  subject: 'Urgent work: {kind}'
  body: |
    Hello,

    {utility} has registered urgent work for you.

    {kind}
    {place}
    Order {order}

    Complete and send in the notice of the work as soon as it is safe.
  action: Complete the notice
