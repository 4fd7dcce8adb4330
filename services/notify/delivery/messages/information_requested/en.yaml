sms: "{utility} needs more information in case {number}. Reply {due}: {link}"
email:
  subject: More information needed for case {number}
  body: |
    Hello,

    {utility} cannot finish processing case {number} ({type}, {place}) until we receive the following:

    {items}

    Reply in the portal {due}. The case is on hold until then.
  action: Answer the deficiency letter
