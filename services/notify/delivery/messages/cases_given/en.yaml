email:
  subject: More cases have been assigned to you
  body: |
    Hello,

    {by} has assigned cases to you.

    Number of cases: {count}
  action: See your cases
