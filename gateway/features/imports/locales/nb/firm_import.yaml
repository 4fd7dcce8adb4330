firm_import:
  title: Importer foretak
  lead: Slipp inn foretakene dere kjenner fra før, alle på én gang. Hvert nytt foretak får e-post om at det er godkjent.
  how: En rad per foretak. Flere fagområder skilles med +. Rekkefølgen på kolonnene er fri.
  outcome:
    new: Nytt foretak
    changed: Endrede opplysninger
    unchanged: Ingen endring
    refused: Avvist
  column:
    status: Status
    orgnr: Orgnr
    name: Navn
    municipality: Kommune
    phone: Telefon
    emails: E-post
    post: E-post
    professions: Fagområder
trail:
  did:
    firms_imported: Importerte foretak fra en fil
