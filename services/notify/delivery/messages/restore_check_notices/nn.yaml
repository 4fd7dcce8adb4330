sms: "Portalen er gjenoppretta. Kontroller driftsmeldingar, hendingar og stengt vatn frå {starts} til {ends}. {link}"
email:
  subject: Kontroller driftsmeldingane
  body: |
    Hei!

    Portalen er gjenoppretta frå ein tryggingskopi. Det som vart registrert frå {starts} til {ends}, kan vere borte. Kontroller at driftsmeldingar, hendingar og stengt vatn viser det som gjeld no.
  action: Sjå oppgåva
