sms: "Portalen er gjenopprettet. Kontroller driftsmeldinger, hendelser og stengt vann fra {starts} til {ends}. {link}"
email:
  subject: Kontroller driftsmeldingene
  body: |
    Hei!

    Portalen er gjenopprettet fra en sikkerhetskopi. Det som ble registrert fra {starts} til {ends}, kan være borte. Kontroller at driftsmeldinger, hendelser og stengt vann viser det som gjelder nå.
  action: Se oppgaven
