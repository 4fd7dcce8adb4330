completion_letter:
  title: 'Ferdigbrev: {place}'
  lead: Brevet viser at saka er avslutta, og kva vi har godkjent. Gje det til kunden.
  being_made: Brevet blir laga no.
  reload: Last sida på nytt
  closed_earlier: Saka vart avslutta før vi byrja med ferdigbrev. De kan lage det no.
  order: Lag ferdigbrevet
  not_yet: Ferdigbrevet kjem når arbeidet er meldt ferdig og vi har avslutta saka.
documents:
  letter:
    completion: Ferdigbrev
trail:
  did:
    completion_letter_ordered: Ferdigbrev bestilt
audit:
  fact:
    completed: Meldt ferdig
