sms: "Portalen er gjenoppretta. Driftsmeldingar publiserte eller avslutta frå {starts} til {ends} må leggjast inn på nytt. {link}"
email:
  subject: Kontroller driftsmeldingane
  body: |
    Hei!

    Portalen er gjenoppretta frå ein tryggingskopi. Ei driftsmelding som vart publisert frå {starts} til {ends}, er borte, og ei som vart avslutta, blir vist igjen. Kontroller at portalen viser det som gjeld no.
  action: Sjå oppgåva
