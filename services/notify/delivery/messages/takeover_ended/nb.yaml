email:
  subject: "Forespørselen om å overta sak {number} er avsluttet"
  body: |
    Hei!

    Forespørselen fra {name} om å overta sak {number} {settled}.

    {said}
  action: Se forespørslene
