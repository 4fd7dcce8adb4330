# A lost phone of a user who belongs to several firms.
refusal:
  InOtherFirms: Personen er brukar i fleire føretak.
refusal_detail:
  InOtherFirms: Meld frå til vassverket, som kan hjelpe etter ein kontroll.
