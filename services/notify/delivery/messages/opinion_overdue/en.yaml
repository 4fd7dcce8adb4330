email:
  subject: "The opinion on case {number} is overdue"
  body: |
    Hello,

    {by} is waiting for an opinion from {unit} on case {number} ({type}, {place}). It was due on {day}.

    {question}
  action: Open the case
