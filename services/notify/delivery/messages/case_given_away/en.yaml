email:
  subject: Case {number} has been moved to another firm
  body: |
    Hello,

    {utility} has moved case {number} ({type}, {place}) from you to {firm}.

    Reason: {reason}

    You can still read the documents you sent in yourselves. If this is wrong, contact {utility}.
  action: See the case as it was
