email:
  subject: "An opinion on case {number} is no longer needed"
  body: |
    Hello,

    The request to {unit} on case {number} ({type}, {place}) has been withdrawn. You do not need to answer.
  action: Open the case
