sms: "{utility} has answered the request in case {number}. Read the statement: {link}"
email:
  subject: Preliminary statement in case {number}
  body: |
    Hello,

    {utility} has issued its statement in case {number} ({type}, {place}). The letter is in the case documents.
  action: Read the statement
