email:
  subject: Case {number} has been transferred to another firm
  body: |
    Hello,

    {utility} has transferred case {number} ({type}, {place}) from you to {firm}.

    Reason: {reason}

    {pending}

    You can still view the documents you submitted. If this is wrong, contact {utility}.
  action: See the case as it was
