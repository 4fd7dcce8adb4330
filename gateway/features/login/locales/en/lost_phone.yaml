# A lost phone of a user who belongs to several firms.
refusal:
  InOtherFirms: This person is a user of several firms.
refusal_detail:
  InOtherFirms: Contact the utility, which can help after verifying their identity.
