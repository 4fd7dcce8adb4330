email:
  subject: Cases have been reassigned from you
  body: |
    Hello,

    {by} has reassigned cases from you to a colleague or returned them to the queue.

    Number of cases: {count}
  action: See the cases
