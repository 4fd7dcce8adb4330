day:
  title: "Dagens jobber"
  today: "I dag, {day}"
  none: "Ingen jobber i dag."
  all_done: "Alle dagens jobber er utført."
  overdue: "Ikke meldt utført"
  next: "Neste: {day}"
  finished: "Utført i dag"
  week: "Ukeplan"
  choose: "Velg sone og lag"
  all_crews: "Alle lag"
  call: "Ring"
  route: "Veibeskrivelse"
  route_to: "til {place}, i Google Maps"
  internal_note: "Internt notat"
  internal_note_help: "Bare vannverket ser det. Det lagres i saken."
  to_answer:
    one: "Én bestilling venter på svar"
    other: "{count} bestillinger venter på svar"
  opinions:
    one: Én uttalelse venter på svar
    other: "{count} uttalelser venter på svar"
