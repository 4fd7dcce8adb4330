case_page:
  about: Om saka
  reference: 'Dykkar ref.: {reference}'
  call_us: Ring oss
  call_customer: Ring kunden
  write: Skriv til oss
  answer_question: Les og svar
  read_items: Les kva som manglar
  conditions: Vilkår og grunngjeving
  photos: Bilete
  older_photos: Eldre bilete
  earlier_documents: Kvitteringar og anna
  earlier_events: Tidlegare hendingar
  from_us: Frå oss
  letter:
    decision: Vedtaksbrevet (PDF)
    statement: Fråsegna (PDF)
    acceptance: Svaret på meldinga (PDF)
    closing: Brevet om avslutning (PDF)
    completion: Ferdigbrev til kunden (PDF)
  more: "Fleire val"
