sms: "You have {line} from {starts} to {ends}. {by} has changed the roster. {link}"
email:
  subject: "You have been given a shift"
  body: |
    Hello,

    You have {line} from {starts} to {ends}. {by} has changed the roster.
  action: See the roster
