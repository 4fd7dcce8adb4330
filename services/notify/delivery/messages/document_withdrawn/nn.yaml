email:
  subject: Virus i ei fil i sak {number}
  body: |
    Hei!

    Det er funne virus i ei fil i sak {number} ({type}, {place}). Fila vart godteken i kontrollen då ho kom, men er no kjend som skadeleg. Ingen kan opne ho i portalen lenger.

    Har du lasta ho ned, må du slette ho og seie frå til dei som har ansvar for datamaskinene der du jobbar.
  action: Opne saka
