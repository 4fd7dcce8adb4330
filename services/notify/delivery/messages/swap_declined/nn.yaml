sms: "{name} kan ikkje ta vakta di frå {starts} til {ends}. Ho er framleis di. {link}"
email:
  subject: Vakta er framleis di
  body: |
    Hei!

    {name} kan ikkje ta vakta di frå {starts} til {ends}. Ho er framleis di.
  action: Spør ein annan
