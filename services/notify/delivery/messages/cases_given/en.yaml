email:
  subject: "You have been given more cases"
  body: |
    Hello,

    {by} has given you cases to handle.

    Number of cases: {count}
  action: See your cases
