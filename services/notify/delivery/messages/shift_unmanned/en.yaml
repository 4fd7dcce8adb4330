sms: "{name} can no longer be called. Find somebody else for {line} from {starts} to {ends}. {link}"
email:
  subject: "A shift needs somebody else"
  body: |
    Hello,

    {name} is on the roster, but is no longer a duty officer or has no mobile number. Find somebody else for {line} from {starts} to {ends}.
  action: See the roster
