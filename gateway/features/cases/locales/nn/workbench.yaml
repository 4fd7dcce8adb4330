sent_message:
  colleague_mentioned: Nemnd i eit internt notat
trail:
  did:
    colleagues_mentioned: Kollega nemnd i eit notat
field:
  mention_ambiguous: "Namnet etter @ passar på fleire: {names}. Skriv heile namnet."
