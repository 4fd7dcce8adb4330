duties:
  apply: Søk om graveløyve hos kommunen
  title: Plikter
  lead: Dette skal de gjere etter at ei sak er godkjend, også når saka er avslutta. De får ei påminning før fristen.
  none: De har ingen opne plikter.
  text: Kva er gjort?
  answer: Meld at det er gjort
  others_answer: Den som skriv for føretaket i saka, svarer når det er gjort.
  overdue: Forfalne plikter
  overdue_lead: Føretaka har fått ei påminning før og etter fristen.
  overdue_none: Ingen plikter er forfalne.
action:
  answer_duty: Meld ei plikt utført
timeline:
  answer_duty: Ei plikt er utført
  remind_of_duty: Påminning om ei plikt
reason:
  no_duties: Saka har ingen opne plikter.
refusal:
  DutyNotFound: Plikta er ikkje open. Nokon kan ha svart på ho alt.
trail:
  did:
    duty_answered: Plikt utført
    duty_reminded: Minna om plikt
sent_message:
  duty_reminder: Påminning om plikt
  duty_overdue: Varsel om forfallen plikt
