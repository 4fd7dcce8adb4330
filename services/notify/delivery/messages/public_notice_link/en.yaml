email:
  subject: Confirm your water alerts
  body: |
    Hello,

    Someone has asked for water alerts from {utility} to be sent to this email address. If this was you, confirm by {until}. If not, you do not need to do anything.
  action: Confirm
