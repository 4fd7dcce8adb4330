email:
  subject: "Godkjenningen i sak {number} er falt bort"
  body: |
    Hei!

    Arbeidet i sak {number} ({type}, {place}) ble ikke satt i gang i tide, og godkjenningen gjelder ikke lenger. Skal arbeidet utføres, må dere søke på nytt.
  action: Åpne saken
