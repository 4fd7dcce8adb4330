email:
  subject: "Remember to sign up: {title}"
  stop: Do not invite us to more seminars
  body: |
    Hello,

    There are still free seats at {title}. The last day to sign up is {day}.

    {items}
    {place}

    If you are not coming, you need not do anything.
  action: See the programme and sign up
