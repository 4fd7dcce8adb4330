exemptions:
  title: Exemptions
  grant: Exempt
  lead: Give either a case number or the organisation number of a firm. The firm is e-mailed, and the exemption is logged.
  case_number: Case
  orgnr: Firm, organisation number
  reason: Reason
  until: Valid until
  granted: until {until}, by {person}
  revoke: End the exemption
  yours: You are exempted from the closing
  yours_words: 'You can submit until {until}. Reason: {reason}'
opening:
  label: Opening of the portal
  words: The portal opens for submission {day}.
  drafts: You can make drafts now, and submit when the portal is open.
  opens_in: Opens in @
timeline:
  remind_before_freeze: Reminder before a closing
field:
  one_of_firm_and_case: Give either a case or a firm.
refusal:
  ExemptionNotFound: The exemption does not exist, or no longer holds.
