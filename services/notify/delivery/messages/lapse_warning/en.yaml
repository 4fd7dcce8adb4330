sms: "Case {number} lapses unless work starts {day}. Report the start: {link} {utility}"
email:
  subject: "Case {number} is about to lapse"
  body: |
    Hello,

    Case {number} ({type}, {place}) will lapse unless work starts {day}.

    If work has started, report this on the case page. If the work is not going ahead, you do not need to do anything.
  action: Report the start
