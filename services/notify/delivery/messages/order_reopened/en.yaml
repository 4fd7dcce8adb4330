sms: "{kind}, {place}: not done after all. We marked it as done by mistake. See when we come: {link}"
email:
  subject: '{kind}: not done after all'
  body: |
    Hello,

    {utility} has said that order {order} in case {number} is done. That was a mistake: the work is still to be done.

    {kind}
    {place}
    {window}

    {reason}
  action: See when we come
