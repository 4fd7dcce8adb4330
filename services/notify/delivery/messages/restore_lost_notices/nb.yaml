sms: "Portalen er gjenopprettet. Driftsmeldinger som må publiseres på nytt: {count}. {title} {link}"
email:
  subject: Driftsmeldinger må publiseres på nytt
  body: |
    Hei!

    Portalen er gjenopprettet fra en sikkerhetskopi. Disse driftsmeldingene ({count}) ble publisert fra {starts} til {ends}, og er borte: {title}

    Portalen viser nå det som gjaldt før. Publiser eller avslutt dem på nytt.
  action: Se hva som er borte
