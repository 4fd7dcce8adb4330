sms: "{utility} added to the deficiency letter in case {number}. Reply {due}: {link}"
email:
  subject: The deficiency letter in case {number} has been extended
  body: |
    Hello,

    {utility} has added the following to the deficiency letter in case {number} ({type}, {place}):

    {items}

    The updated letter and its enclosures are in the portal. Reply {due}.
  action: Answer the deficiency letter
