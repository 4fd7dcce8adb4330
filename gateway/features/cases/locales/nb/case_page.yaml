case_page:
  about: Om saken
  reference: 'Deres ref.: {reference}'
  call_us: Ring oss
  call_customer: Ring kunden
  write: Skriv til oss
  answer_question: Les og svar
  read_items: Les hva som mangler
  conditions: Vilkår og begrunnelse
  photos: Bilder
  older_photos: Eldre bilder
  earlier_documents: Kvitteringer og annet
  earlier_events: Tidligere hendelser
  from_us: Fra oss
  letter:
    decision: Vedtaksbrevet (PDF)
    statement: Uttalelsen (PDF)
    acceptance: Svaret på meldingen (PDF)
    closing: Brevet om avslutning (PDF)
    completion: Ferdigbrev til kunden (PDF)
  more: "Flere valg"
