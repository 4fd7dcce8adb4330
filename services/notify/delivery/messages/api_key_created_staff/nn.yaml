email:
  subject: Ny API-nøkkel for eit av systema til vassverket
  body: |
    Hei!

    {created_by} har laga API-nøkkelen «{name}». Systemet som bruker han, har tilgang til opplysningar hos {utility} fram til {expires_at}.

    Kjenner du han ikkje att? Då må du fjerne han med ein gong.
  action: Sjå API-nøklane
