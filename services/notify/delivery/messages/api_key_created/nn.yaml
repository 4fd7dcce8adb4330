email:
  subject: Ny API-nøkkel i føretaket
  body: |
    Hei!

    {created_by} har laga API-nøkkelen «{name}» for føretaket. Programmet som bruker han, kan handle på vegner av dykk hos {utility} fram til {expires_at}.

    Kjenner de han ikkje igjen? Då må de fjerne han med ein gong og kontakte {utility}.
  action: Sjå API-nøklane til føretaket
