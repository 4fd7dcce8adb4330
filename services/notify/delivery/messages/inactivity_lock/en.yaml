email:
  subject: Your Entreprenørportalen account is locked
  body: |
    Hello,

    Your account is locked because it has not been used for a long time. It will later be deleted.

    If you need it again, ask an administrator where you work to unlock it under Users or Staff. You can also contact {utility}.
