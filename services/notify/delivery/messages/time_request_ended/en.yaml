email:
  subject: "The request for more time in case {number} needs no answer"
  body: |
    Hello,

    The request for more time in case {number} ({type}, {place}) {settled}. The deadline is unchanged.
  action: Open the case
