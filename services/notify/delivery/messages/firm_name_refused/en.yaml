email:
  subject: The new name has not been approved
  body: |
    Hello,

    {utility} has not approved the name {wanted}. Your firm is still registered as {firm}.

    Reason: {reason}
