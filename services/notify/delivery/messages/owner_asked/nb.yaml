sms: "{utility}: Et foretak søker på dine vegne. Se og svar: {link}"
email:
  subject: "Bekreft søknad {number}"
  body: |
    Hei!

    Et foretak har søkt {utility} om arbeid på en eiendom, og oppgitt deg som eier. Se søknaden, og bekreft eller si nei. Lenken virker til {day}. Ikke send den videre.
  action: Se søknaden
