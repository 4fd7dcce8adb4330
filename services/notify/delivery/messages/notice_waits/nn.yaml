sms: "{title}. {by} har skrive meldinga, og ein annan må publisere ho. {link}"
email:
  subject: "Må publiserast av ein annan: {title}"
  body: |
    Hei!

    {by} har skrive «{title}». Ein annan må lese og publisere meldinga før folk får ho.
  action: Les og publiser
