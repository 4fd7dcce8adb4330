sms: "{utility} needs more information in case {number}. Reply {due}: {link}"
email:
  subject: Case {number} lacks information
  body: |
    Hello,

    {utility} cannot finish case {number} ({type}, {place}) until we have received the following:

    {items}

    Reply in the portal {due}. The case is waiting for you until then.
  action: Answer the deficiency letter
