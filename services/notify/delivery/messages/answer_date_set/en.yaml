email:
  subject: "New date to answer in case {number}"
  body: |
    Hello,

    You can answer the deficiency letter in case {number} ({type}, {place}) {due}. {reason}

    The case is waiting for your answer.
  action: Answer the deficiency letter
