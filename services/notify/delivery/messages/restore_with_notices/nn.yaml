sms: "Portalen er gjenoppretta. Kontroller driftsmeldingane etter tryggingskopien ({count}): {title} {link}"
email:
  subject: Kontroller driftsmeldingane
  body: |
    Hei!

    Portalen er gjenoppretta frå ein tryggingskopi. Desse driftsmeldingane ({count}) vart publiserte frå {starts} til {ends}: {title}

    Dei som gjeld ei bestilt stenging, er borte og må publiserast på nytt. Kontroller også dei andre, og kvar vatnet er stengt.
  action: Sjå oppgåva
