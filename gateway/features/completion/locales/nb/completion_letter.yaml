completion_letter:
  title: 'Ferdigbrev: {place}'
  lead: Brevet viser at saken er avsluttet, og hva vi har godkjent. Gi det til kunden.
  being_made: Brevet lages nå.
  reload: Last siden på nytt
  closed_earlier: Saken ble avsluttet før vi begynte med ferdigbrev. Dere kan lage det nå.
  order: Lag ferdigbrevet
  not_yet: Ferdigbrevet kommer når arbeidet er meldt ferdig og vi har avsluttet saken.
documents:
  letter:
    completion: Ferdigbrev
trail:
  did:
    completion_letter_ordered: Ferdigbrev bestilt
audit:
  fact:
    completed: Meldt ferdig
