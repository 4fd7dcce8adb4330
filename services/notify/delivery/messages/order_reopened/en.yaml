sms: "{kind}: not done yet. We marked it as done by mistake. See when we will come: {link}"
email:
  subject: "{kind}: not yet completed"
  body: |
    Hello,

    {utility} marked order {order} in case {number} as completed by mistake. The work has not been done yet.

    {kind}
    {place}
    {window}

    {reason}
  action: See when we will come
