corrections:
  title: Correct contact and roles
  lead: Corrections appear in the case history, where the firms can see them.
  nobody: The firm has no users who could be the contact.
  role: Role on the case
  right: The firm can
  save: Save
  firm: Correct name or organisation number
  firm_words: Cases in progress get the new name and number.
  name: Firm name
  orgnr: Organisation number
timeline:
  correct_party: A firm's role was corrected
refusal:
  NotOfTheFirm: This person does not belong to the firm responsible for the case.
  FirmElsewhere: The firm is registered under this number with several utilities, so it cannot be changed here.
trail:
  did:
    firm_corrected: Corrected the name or number of a firm
    party_corrected: Corrected a firm's role on a case
field:
  of_another_firm: Another firm has this number. If it is the same firm, merge them.
