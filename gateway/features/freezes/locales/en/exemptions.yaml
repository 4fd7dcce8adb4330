exemptions:
  title: Exemptions
  grant: Grant exemption
  lead: Enter either a case number or a firm's organisation number. The firm is notified by email, and the exemption is logged.
  case_number: Case
  orgnr: Firm's organisation number
  reason: Reason
  until: Valid until
  granted: until {until}, granted by {person}
  revoke: Revoke exemption
  yours: You are exempt from the freeze
  yours_words: 'You can submit until {until}. Reason: {reason}'
opening:
  label: Portal opening
  words: The portal opens for submissions {day}.
  drafts: You can create drafts now and submit them when the portal opens.
  opens_in: Opens in @
timeline:
  remind_before_freeze: Reminder before a freeze
field:
  one_of_firm_and_case: Enter either a case or a firm.
refusal:
  ExemptionNotFound: The exemption does not exist or is no longer valid.
