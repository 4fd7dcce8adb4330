email:
  subject: "Interim answer in case {number}"
  body: |
    Hello,

    Case {number} ({type}, {place}) has not been decided within a month. {utility} has several cases in hand.

    {expected}

    The letter is in the case. There is nothing for you to do now.
  action: Open the case
