email:
  subject: A webhook expires soon
  body: |
    Hello,

    The webhook “{name}” at {utility} stops within two weeks. Renew it in the portal if it is still in use.
  action: See the webhook
