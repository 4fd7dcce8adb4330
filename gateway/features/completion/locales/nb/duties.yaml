duties:
  apply: Søk om gravetillatelse hos kommunen
  title: Plikter
  lead: Dette skal dere gjøre etter at en sak er godkjent, også når saken er avsluttet. Dere får en påminning før fristen.
  none: Dere har ingen åpne plikter.
  text: Hva er gjort?
  answer: Meld at det er gjort
  others_answer: Den som skriver for foretaket i saken, svarer når det er gjort.
  overdue: Forfalte plikter
  overdue_lead: Foretakene har fått en påminning før og etter fristen.
  overdue_none: Ingen plikter er forfalt.
action:
  answer_duty: Meld en plikt utført
timeline:
  answer_duty: En plikt er utført
  remind_of_duty: Påminning om en plikt
reason:
  no_duties: Saken har ingen åpne plikter.
refusal:
  DutyNotFound: Plikten er ikke åpen. Noen kan ha svart på den alt.
trail:
  did:
    duty_answered: Plikt utført
    duty_reminded: Minnet om plikt
sent_message:
  duty_reminder: Påminning om plikt
  duty_overdue: Varsel om forfalt plikt
