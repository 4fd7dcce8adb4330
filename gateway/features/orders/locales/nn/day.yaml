day:
  title: "Dagens jobbar"
  today: "I dag, {day}"
  none: "Ingen jobbar i dag."
  all_done: "Alle jobbane i dag er utførte."
  overdue: "Ikkje meldt utført"
  next: "Neste: {day}"
  finished: "Utført i dag"
  week: "Vekeplan"
  choose: "Vel sone og lag"
  all_crews: "Alle lag"
  call: "Ring"
  route: "Vegforklaring"
  route_to: "til {place}, i Google Maps"
  internal_note: "Internt notat"
  internal_note_help: "Berre vassverket ser det. Det blir lagra i saka."
  to_answer:
    one: "Éi bestilling ventar på svar"
    other: "{count} bestillingar ventar på svar"
  opinions:
    one: Éi fråsegn ventar på svar
    other: "{count} fråsegner ventar på svar"
