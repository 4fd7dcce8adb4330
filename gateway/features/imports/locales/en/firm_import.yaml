firm_import:
  title: Import firms
  lead: Approve the firms you already work with, all at once. Each new firm gets an email saying it has been approved.
  how: One row per firm. Separate trades with +. The columns can be in any order.
  outcome:
    new: New firm
    changed: Details changed
    unchanged: No change
    refused: Rejected
  column:
    status: Status
    orgnr: Organisation number
    name: Name
    municipality: Municipality
    phone: Phone
    emails: Email
    post: Email
    professions: Trades
trail:
  did:
    firms_imported: Imported firms from a file
