email:
  subject: The new name has not been approved
  body: |
    Hello,

    {utility} has not approved the name {wanted}. You are still called {firm}.

    Reason: {reason}
