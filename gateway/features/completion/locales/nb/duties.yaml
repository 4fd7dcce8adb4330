duties:
  apply: Søk om gravetillatelse hos kommunen
  title: Oppgaver etter godkjenning
  lead: Dette skal dere gjøre etter at en sak er godkjent, også når saken er avsluttet. Dere får en påminning før fristen.
  none: Dere har ingen åpne oppgaver.
  text: Hva er gjort?
  answer: Meld at det er gjort
  others_answer: Den som skriver for foretaket i saken, svarer når det er gjort.
  overdue: Forfalte oppgaver
  overdue_lead: Foretakene har fått en påminning før og etter fristen.
  overdue_none: Ingen oppgaver er forfalt.
action:
  answer_duty: Meld en oppgave utført
timeline:
  answer_duty: En oppgave er utført
  remind_of_duty: Påminning om en oppgave
reason:
  no_duties: Saken har ingen åpne oppgaver.
refusal:
  DutyNotFound: Oppgaven er ikke åpen. Noen kan ha svart på den alt.
trail:
  did:
    duty_answered: Oppgave utført
    duty_reminded: Minnet om oppgave
sent_message:
  duty_reminder: Påminning om oppgave
  duty_overdue: Varsel om forfalt oppgave
