email:
  subject: "Et foretak venter på godkjenning"
  body: |
    Hei!

    {firm} har registrert seg, og kan ikke sende inn saker før dere har godkjent foretaket.
  action: Se foretakene som venter
