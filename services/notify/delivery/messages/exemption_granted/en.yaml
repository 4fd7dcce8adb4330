email:
  subject: You can submit while the portal is closed
  body: |
    Hello,

    {utility} has exempted you from the freeze for {what}, until {until}.

    Reason: {reason}
  action: Open the portal
