email:
  subject: Your reply in case {number} has been accepted
  body: |
    Hello,

    {utility} has the information it needs and will continue processing case {number} ({type}, {place}). You do not need to do anything now.
  action: Open the case
