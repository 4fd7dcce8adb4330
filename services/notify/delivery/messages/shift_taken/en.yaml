sms: "You no longer have {line} from {starts} to {ends}. {name} has it. {link}"
email:
  subject: Your shift has been reassigned
  body: |
    Hello,

    You no longer have {line} from {starts} to {ends}. {name} is covering it.
  action: See the roster
