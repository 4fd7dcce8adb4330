refusal:
  FeedCursorExpired: Endringslisten kan ikke fortsette fra denne markøren.
refusal_detail:
  FeedCursorExpired: Endringer kan mangle. Hent en ny markør fra «latest», les sakene på nytt, og fortsett derfra.
