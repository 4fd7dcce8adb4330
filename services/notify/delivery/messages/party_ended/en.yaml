email:
  subject: You are no longer on case {number}
  body: |
    Hello,

    You are no longer on case {number} ({type}, {place}), which {firm} has at {utility}. You do not see the case in the portal any more.
