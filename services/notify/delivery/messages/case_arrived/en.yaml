email:
  subject: "New case {number}: {type}"
  body: |
    Hello,

    Case {number} ({type}, {place}) has been received from {firm}.
  action: Open the case
