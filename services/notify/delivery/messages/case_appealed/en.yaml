email:
  subject: "Appeal in case {number}"
  body: |
    Hello,

    {firm} has appealed against the decision in case {number} ({type}, {place}). {late}
  action: Open the case
