email:
  subject: Do you want news by e-mail?
  body: |
    Hello,

    Somebody has asked for news from {utility} to this address. If it was you, confirm it with the button. If not, you need not do anything.
  action: Confirm
