# A lost phone of a user who belongs to several firms.
refusal:
  InOtherFirms: Personen er bruker i flere foretak.
refusal_detail:
  InOtherFirms: Meld fra til vannverket, som kan hjelpe etter en kontroll.
