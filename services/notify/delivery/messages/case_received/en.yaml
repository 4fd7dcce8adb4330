email:
  subject: 'Receipt: {type}, case {number}'
  body: |
    Hello,

    {utility} has received your case.

    Case number: {number}
    Case type: {type}
    Location: {place}
    Received: {received}

    {expected}

    A PDF receipt is in the case documents. The case page also shows the status and who needs to act next.
  action: Open the case
