sms: "Another firm asks to take over case {number}. Answer here: {link}"
email:
  subject: "Another firm asks to take over case {number}"
  body: |
    Hello,

    {name} asks to take over case {number} ({type}, {place}). They write:

    {said}

    The case is transferred only if you consent. The request expires on {day}.
  action: Answer the request
