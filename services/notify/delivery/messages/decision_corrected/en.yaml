email:
  subject: "Corrected decision in case {number}"
  body: |
    Hello,

    We have corrected an error in the decision in case {number} ({type}, {place}).

    {reason}

    The corrected letter is in the case documents and replaces the original. {appeal}
  action: Read the decision
