email:
  subject: A webhook has stopped
  body: |
    Hello,

    The webhook “{name}” at {utility} has stopped, so the software is no longer notified of changes. The portal shows the reason. Changes are stored for 35 days and are sent when you resume it.
  action: See the webhook
