sms: "You no longer have {line} from {starts} to {ends}. {name} has it. {link}"
email:
  subject: "The shift is no longer yours"
  body: |
    Hello,

    You no longer have {line} from {starts} to {ends}. {name} has it.
  action: See the roster
