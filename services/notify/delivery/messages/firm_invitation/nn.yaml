email:
  subject: Du er invitert til Entreprenørportalen
  body: |
    Hei!

    {inviter} inviterer deg til å bli brukar for {place} i Entreprenørportalen. Opne lenkja under for å ta imot.

    Lenkja er berre til deg, kan brukast éin gong og gjeld til {until}. Kjenner du ikkje {place}, kan du sjå bort frå e-posten.
  action: Sjå invitasjonen
