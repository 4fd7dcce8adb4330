sms: "{utility}: {title}. {lead} {link} Unsubscribe: {stop_link}"
email:
  subject: "{title}"
  stop: Unsubscribe from these alerts
  body: |
    Hello,

    {lead}

    {advice}

    {note}
  action: See the notice
