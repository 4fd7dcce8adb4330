sms: "Portalen er gjenopprettet. Driftsmeldinger publisert eller avsluttet fra {starts} til {ends} må legges inn på nytt. {link}"
email:
  subject: Kontroller driftsmeldingene
  body: |
    Hei!

    Portalen er gjenopprettet fra en sikkerhetskopi. En driftsmelding som ble publisert fra {starts} til {ends}, er borte, og en som ble avsluttet, vises igjen. Kontroller at portalen viser det som gjelder nå.
  action: Se oppgaven
