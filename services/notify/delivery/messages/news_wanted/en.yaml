email:
  subject: Confirm your news subscription
  body: |
    Hello,

    Someone has asked for news from {utility} to be sent to this address. If this was you, use the button to confirm. If not, you do not need to do anything.
  action: Confirm
