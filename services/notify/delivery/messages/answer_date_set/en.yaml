email:
  subject: New reply deadline for case {number}
  body: |
    Hello,

    You can reply to the deficiency letter in case {number} ({type}, {place}) {due}. {reason}

    We are waiting for your reply.
  action: Answer the deficiency letter
