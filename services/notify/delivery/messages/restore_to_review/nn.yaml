email:
  subject: Portalen er gjenoppretta, og må gåast gjennom
  body: |
    Hei!

    Portalen er gjenoppretta frå ein tryggingskopi. Arbeid som vart gjort frå {starts} til {ends}, er borte. Du har ei oppgåve som seier kva du må kontrollere.
  action: Sjå oppgåva
