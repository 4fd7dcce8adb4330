sms: "{title}. {by} har skrevet meldingen, og en annen må publisere den. {link}"
email:
  subject: "Må publiseres av en annen: {title}"
  body: |
    Hei!

    {by} har skrevet «{title}». En annen må lese og publisere meldingen før folk får den.
  action: Les og publiser
