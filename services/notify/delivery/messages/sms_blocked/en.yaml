email:
  subject: An on-call phone has blocked SMS from the portal
  body: |
    Hello,

    The phone of {name} has blocked SMS from the portal, for example by replying STOP. It is still called, but may miss SMS about incidents, and login codes.

    Send START by SMS from that phone to {phone}. You get a reminder every day until that is done.
  action: See the roster
