email:
  subject: Another firm must apply anew for the work in case {number}
  body: |
    Hello,

    {firm} is to take over the work in case {number} ({type}, {place}). {utility} requires a new application from them for that.

    Reason: {reason}

    The case is still yours. If you have nothing more to do with the work, you can withdraw it.
  action: Open the case
