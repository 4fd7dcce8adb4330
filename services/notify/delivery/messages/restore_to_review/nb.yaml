email:
  subject: Portalen er gjenopprettet, og må gjennomgås
  body: |
    Hei!

    Portalen er gjenopprettet fra en sikkerhetskopi. Arbeid som ble gjort fra {starts} til {ends}, er borte. Du har en oppgave som sier hva du må kontrollere.
  action: Se oppgaven
