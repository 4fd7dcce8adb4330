sms: "{name} can no longer be called. Find cover for {line} from {starts} to {ends}. {link}"
email:
  subject: A shift needs cover
  body: |
    Hello,

    {name} is on the on-call roster, but is no longer a duty officer or has no mobile number. Find cover for {line} from {starts} to {ends}.
  action: See the roster
