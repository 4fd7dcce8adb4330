email:
  subject: "Interim answer in case {number}"
  body: |
    Hello,

    Case {number} ({type}, {place}) has not been decided within a month.

    {expected}

    The letter is in the case documents. You do not need to do anything now.
  action: Open the case
