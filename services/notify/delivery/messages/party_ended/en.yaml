email:
  subject: You are no longer a party to case {number}
  body: |
    Hello,

    You are no longer a party to case {number} ({type}, {place}), which {firm} has with {utility}. You can no longer see it in the portal.
