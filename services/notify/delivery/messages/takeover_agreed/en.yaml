email:
  subject: "Another firm takes over the work in case {number}"
  body: |
    Hello,

    {firm} has consented to {name} taking over the work in case {number} ({type}, {place}). The timeline shows whether the case was transferred, or the new firm must apply again.
  action: Open the case
