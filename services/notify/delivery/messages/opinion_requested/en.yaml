email:
  subject: "Your unit is asked for an opinion on case {number}"
  body: |
    Hello,

    {by} asks {unit} for an opinion on case {number} ({type}, {place}):

    {question}

    Answer on the case page by {day}. The firm sees neither the question nor the answer in the portal.
  action: Open the case
