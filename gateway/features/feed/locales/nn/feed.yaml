refusal:
  FeedCursorExpired: Endringslista kan ikkje halde fram frå denne markøren.
refusal_detail:
  FeedCursorExpired: Endringar kan mangle. Hent ein ny markør frå «latest», les sakene på nytt, og hald fram derifrå.
