sms: "The approval in case {number} lapses unless work has begun {day}. Report the start: {link} {utility}"
email:
  subject: "The approval in case {number} is about to lapse"
  body: |
    Hello,

    The approval in case {number} ({type}, {place}) lapses unless the work has begun {day}.

    Has it begun? Report the start on the page of the case. If it will not be done, there is nothing for you to do.
  action: Report the start
