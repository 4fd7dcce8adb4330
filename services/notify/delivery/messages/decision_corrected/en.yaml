email:
  subject: "Corrected decision in case {number}"
  body: |
    Hello,

    We have corrected a slip in the decision in case {number} ({type}, {place}).

    {reason}

    The corrected letter is among the documents of the case, in place of the first. {appeal}
  action: Read the decision
