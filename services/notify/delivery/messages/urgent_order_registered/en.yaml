sms: "{kind}: we are on our way. Order {order}. Submit your notice as soon as the work is safe: {link}"
email:
  subject: 'Urgent work: {kind}'
  body: |
    Hello,

    {utility} has registered urgent work for you.

    {kind}
    {place}
    Order {order}

    Complete and submit the notice for the work as soon as it is safe to do so.
  action: Complete the notice
