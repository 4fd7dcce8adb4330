sms: "Portalen er gjenopprettet. Kontroller driftsmeldingene etter sikkerhetskopien ({count}): {title} {link}"
email:
  subject: Kontroller driftsmeldingene
  body: |
    Hei!

    Portalen er gjenopprettet fra en sikkerhetskopi. Disse driftsmeldingene ({count}) ble publisert fra {starts} til {ends}: {title}

    De som gjelder en bestilt stenging, er borte og må publiseres på nytt. Kontroller også de andre, og hvor vannet er stengt.
  action: Se oppgaven
