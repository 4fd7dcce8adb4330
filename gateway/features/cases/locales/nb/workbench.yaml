sent_message:
  colleague_mentioned: Nevnt i et internt notat
trail:
  did:
    colleagues_mentioned: Kollega nevnt i et notat
field:
  mention_ambiguous: "Navnet etter @ passer på flere: {names}. Skriv hele navnet."
