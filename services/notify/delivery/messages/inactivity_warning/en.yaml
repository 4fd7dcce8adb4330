email:
  subject: Your Entreprenørportalen account will soon be locked
  body: |
    Hello,

    You have not logged in to Entreprenørportalen for a long time. To protect your privacy, we lock unused accounts and later delete them.

    To keep your account, log in before {day}. Otherwise, you do not need to do anything.
  action: Log in
