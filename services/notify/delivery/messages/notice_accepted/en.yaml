sms: "The notice in case {number} is in order. See on the case what to order of us before you start. {link}"
email:
  subject: 'The notice in case {number} is in order'
  body: |
    Hello,

    {utility} has taken note of your notice: case {number} ({type}, {place}).

    If you need us on the public network, order it on the page of the case before you start. Report there when you are done.

    {reason}
  action: Open the case
