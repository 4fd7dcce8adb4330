firm_import:
  title: Import firms
  lead: Let in the firms you know from before, all at once. Each new firm gets an e-mail that it is approved.
  how: One line a firm. Several professions are separated by +. The columns may come in any order.
  outcome:
    new: New firm
    changed: Changed details
    unchanged: No change
    refused: Refused
  column:
    orgnr: Organisation number
    name: Name
    municipality: Municipality
    phone: Phone
    emails: E-mail
    post: E-mail
    professions: Professions
trail:
  did:
    firms_imported: Imported firms from a file
