sms: "Portalen er gjenoppretta. Driftsmeldingar som må publiserast på nytt: {count}. {title} {link}"
email:
  subject: Driftsmeldingar må publiserast på nytt
  body: |
    Hei!

    Portalen er gjenoppretta frå ein tryggingskopi. Desse driftsmeldingane ({count}) vart publiserte frå {starts} til {ends}, og er borte: {title}

    Portalen viser no det som galdt før. Publiser eller avslutt dei på nytt.
  action: Sjå kva som er borte
