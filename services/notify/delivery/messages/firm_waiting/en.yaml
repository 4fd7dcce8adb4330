email:
  subject: "A firm is waiting for approval"
  body: |
    Hello,

    {firm} has registered, and cannot submit cases until you approve it.
  action: See the waiting firms
