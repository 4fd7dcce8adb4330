email:
  subject: Your user in Entreprenørportalen will soon be locked
  body: |
    Hello,

    You have not logged in to Entreprenørportalen for a long time. To protect your privacy we lock users that are not in use, and delete them in time.

    Log in before {day} if you want to keep the user. Otherwise you need not do anything.
  action: Log in
