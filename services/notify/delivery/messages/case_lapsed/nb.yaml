email:
  subject: "Sak {number} er falt bort"
  body: |
    Hei!

    Arbeidet i sak {number} ({type}, {place}) ble ikke satt i gang i tide, og saken er falt bort. Skal arbeidet utføres, må dere sende inn en ny sak.
  action: Åpne saken
