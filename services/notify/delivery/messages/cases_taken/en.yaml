email:
  subject: "Cases you had have been moved"
  body: |
    Hello,

    {by} has given cases you had to a colleague or back to the queue.

    Number of cases: {count}
  action: See the cases
