email:
  subject: "The applicant asks for more time in case {number}"
  body: |
    Hello,

    {firm} asks to move {time_limit} to {day} in case {number} ({type}, {place}).

    {said}
  action: Grant or refuse
