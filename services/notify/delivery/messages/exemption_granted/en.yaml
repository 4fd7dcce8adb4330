email:
  subject: You can submit although the portal is closed
  body: |
    Hello,

    {utility} has exempted you from the closing for {what}, until {until}.

    Reason: {reason}
  action: Open the portal
