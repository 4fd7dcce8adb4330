corrections:
  title: Correct contact and roles
  lead: Corrections stand in the case's history, and the firms see them.
  nobody: The firm has no users who could be the contact.
  role: Role on the case
  right: The firm may
  save: Save
  firm: Correct name or organisation number
  firm_words: Running cases get the new name and number.
  name: Name of the firm
  orgnr: Organisation number
timeline:
  correct_party: A firm's role was corrected
refusal:
  NotOfTheFirm: The person does not belong to the firm that has the case.
  FirmElsewhere: Several utilities know the firm by this number, so it cannot be changed here.
trail:
  did:
    firm_corrected: Corrected the name or number of a firm
    party_corrected: Corrected a firm's role on a case
field:
  of_another_firm: Another firm has this number. If it is the same firm, merge them.
