sms: "The decision in case {number} is unopened. Read it: {link} Regards, {utility}"
email:
  subject: "The decision in case {number} has not been opened"
  body: |
    Hello,

    {utility} sent a decision in case {number} ({type}, {place}) on {day}. Nobody at your firm has opened the letter.

    The letter is in the case documents. It has the conditions, the reasons and the deadline for appeals.
  action: Read the decision
