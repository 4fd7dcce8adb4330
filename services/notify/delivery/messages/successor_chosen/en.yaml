email:
  subject: You are taking over from a colleague
  body: |
    Hello,

    {name} is no longer a user at {place}, and you have been chosen to take over. The open cases are now yours, and you get the notifications about them.
  action: See the cases
