# A lost phone of somebody who is in several firms.
refusal:
  InOtherFirms: Personen er brukar i fleire føretak.
refusal_detail:
  InOtherFirms: Meld frå til vassverket, som kan hjelpe etter ein kontroll.
