email:
  subject: Ny API-nøkkel for et av vannverkets systemer
  body: |
    Hei!

    {created_by} har laget API-nøkkelen «{name}». Systemet som bruker den, har tilgang til opplysninger hos {utility} fram til {expires_at}.

    Kjenner du den ikke igjen? Da må du fjerne den med en gang.
  action: Se API-nøklene
