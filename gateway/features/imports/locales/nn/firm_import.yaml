firm_import:
  title: Importer føretak
  lead: Slepp inn føretaka de kjenner frå før, alle på éin gong. Kvart nytt føretak får e-post om at det er godkjent.
  how: Ei rad per føretak. Fleire fagområde blir skilde med +. Rekkjefølgja på kolonnane er fri.
  outcome:
    new: Nytt føretak
    changed: Endra opplysningar
    unchanged: Inga endring
    refused: Avvist
  column:
    status: Status
    orgnr: Orgnr
    name: Namn
    municipality: Kommune
    phone: Telefon
    emails: E-post
    post: E-post
    professions: Fagområde
trail:
  did:
    firms_imported: Importerte føretak frå ei fil
