sms: "{utility}, {number}: {outcome}. {next_step} {link}"
email:
  subject: "{outcome} (case {number})"
  body: |
    Hello,

    {outcome}. {next_step}

    {utility} sends you this message because you are named as the owner in case {number}. The link works until {day}. Do not forward it.
  action: Read more
