email:
  subject: 'Something was delivered again in case {number}'
  body: |
    Hello,

    {firm} has delivered again something you had looked at in case {number} ({type}, {place}).

    The trench may stay open until you have looked at it again.
  action: Look at the documentation
