email:
  subject: New webhook or signing secret
  body: |
    Hello,

    {created_by} has set up the webhook “{name}” at {utility}, or replaced its signing secret. It sends changes in cases to {host}.

    If you do not recognise it, delete it immediately.
  action: See the webhook
