email:
  subject: "The deficiency letter in case {number} has changed"
  body: |
    Hello,

    {utility} no longer needs this in case {number} ({type}, {place}):

    {items}

    Reason: {reason}

    {left}
  action: Open the case
