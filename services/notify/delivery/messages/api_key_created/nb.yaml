email:
  subject: Ny API-nøkkel i foretaket
  body: |
    Hei!

    {created_by} har laget API-nøkkelen «{name}» for foretaket. Programmet som bruker den, kan handle på vegne av dere hos {utility} fram til {expires_at}.

    Kjenner dere den ikke igjen? Da må dere fjerne den med en gang og kontakte {utility}.
  action: Se foretakets API-nøkler
