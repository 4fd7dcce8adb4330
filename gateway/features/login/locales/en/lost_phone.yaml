# A lost phone of somebody who is in several firms.
refusal:
  InOtherFirms: This person is a user of several firms.
refusal_detail:
  InOtherFirms: Contact the utility, which can help after verifying their identity.
