email:
  subject: Your reply in case {number} has been accepted
  body: |
    Hello,

    {utility} has what is needed and is going on with case {number} ({type}, {place}). There is nothing for you to do now.
  action: Open the case
