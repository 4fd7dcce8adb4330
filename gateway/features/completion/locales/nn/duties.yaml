duties:
  apply: Søk om graveløyve hos kommunen
  title: Oppgåver etter godkjenning
  lead: Dette skal de gjere etter at ei sak er godkjend, også når saka er avslutta. De får ei påminning før fristen.
  none: De har ingen opne oppgåver.
  text: Kva er gjort?
  answer: Meld at det er gjort
  others_answer: Den som skriv for føretaket i saka, svarer når det er gjort.
  overdue: Forfalne oppgåver
  overdue_lead: Føretaka har fått ei påminning før og etter fristen.
  overdue_none: Ingen oppgåver er forfalne.
action:
  answer_duty: Meld ei oppgåve utført
timeline:
  answer_duty: Ei oppgåve er utført
  remind_of_duty: Påminning om ei oppgåve
reason:
  no_duties: Saka har ingen opne oppgåver.
refusal:
  DutyNotFound: Oppgåva er ikkje open. Nokon kan ha svart på ho alt.
trail:
  did:
    duty_answered: Oppgåve utført
    duty_reminded: Minna om oppgåve
sent_message:
  duty_reminder: Påminning om oppgåve
  duty_overdue: Varsel om forfallen oppgåve
