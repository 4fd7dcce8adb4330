email:
  subject: 'Receipt: {type}, case {number}'
  body: |
    Hello,

    {utility} has received the case.

    Case number: {number}
    Concerns: {type}
    Place: {place}
    Received: {received}

    {expected}

    The receipt as PDF is among the documents of the case. There you also see how far the case has come and who has to act.
  action: Open the case
