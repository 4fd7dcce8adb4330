sms: "{utility} has answered the request in case {number}. Read the statement: {link}"
email:
  subject: Preliminary statement in case {number}
  body: |
    Hello,

    {utility} has given its statement in case {number} ({type}, {place}). The letter is among the documents of the case.
  action: Read the statement
