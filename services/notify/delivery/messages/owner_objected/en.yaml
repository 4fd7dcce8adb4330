email:
  subject: "The owner objects in case {number}"
  body: |
    Hello,

    The owner has sent an objection in case {number} ({type}, {place}).
  action: Open the case
