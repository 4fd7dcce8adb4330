email:
  subject: Another firm must reapply for the work in case {number}
  body: |
    Hello,

    {firm} is taking over the work in case {number} ({type}, {place}). {utility} requires a new application from them.

    Reason: {reason}

    The case is still yours. If you are no longer involved in the work, you can withdraw it.
  action: Open the case
