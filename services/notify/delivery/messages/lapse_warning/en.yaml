sms: "The approval in case {number} lapses unless work starts {day}. Report the start: {link} {utility}"
email:
  subject: "The approval in case {number} is about to lapse"
  body: |
    Hello,

    The approval in case {number} ({type}, {place}) will lapse unless work starts {day}.

    If work has started, report this on the case page. If the work is not going ahead, you do not need to do anything.
  action: Report the start
