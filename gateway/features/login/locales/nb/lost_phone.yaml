# A lost phone of somebody who is in several firms.
refusal:
  InOtherFirms: Personen er bruker i flere foretak.
refusal_detail:
  InOtherFirms: Meld fra til vannverket, som kan hjelpe etter en kontroll.
