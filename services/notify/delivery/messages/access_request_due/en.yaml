email:
  subject: "Access request {number} has not been answered"
  body: |
    Hello,

    Access request {number} awaits an answer. Deadline: {day}.

    A request under the Freedom of Information Act that is unanswered after five working days counts as refused, and can be appealed.
  action: Open the request
