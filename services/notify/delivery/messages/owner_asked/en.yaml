sms: "{utility}: {firm} has reported work on your property. Confirm or object by {answer_by}: {link}"
email:
  subject: "Confirm work on your property, case {number}"
  body: |
    Hello,

    {firm} has sent {utility} a case about work on a property, and named you as the owner. Read it, and confirm or object by {answer_by}. The link works until {day}. Do not forward it.
  action: See the case
