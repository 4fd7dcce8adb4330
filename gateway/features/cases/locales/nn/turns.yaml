next:
  yours:
    accept_notice: Er alt i orden, tek du meldinga til etterretning. Elles ber du om opplysningar.
    approve_documentation: Dokumentasjonen er levert. Kontroller han, og godkjenn eller send han tilbake.
    close: Er alt i orden, tek du meldinga til etterretning. Elles ber du om opplysningar.
    prepare_appeal: Behandle klaga.
    assign: Ta saka for å begynne.
    propose_decision: 'Vurder saka: be om opplysningar eller foreslå vedtak.'
    answer_statement: 'Vurder saka: be om opplysningar eller gje fråsegn.'
    accept_supplement: Søkjaren har svart. Les svara og godta dei, eller spør på nytt.
    decide: 'Forslaget ventar på deg: gjer vedtak, eller send det tilbake.'
decision:
  news_since: Søkjaren har sendt noko nytt etter at forslaget vart skrive.
  see_messages: Sjå beskjedane
  returned: '{name} sende forslaget tilbake'
take_over:
  title: Overta saka frå {name}
  words: "{name} behandlar saka no, og får beskjed når du overtek ho."
  submit: Ja, overta saka
refusal:
  HandledByAnother: Ein annan behandlar saka no.
note:
  write: Skriv eit internt notat
  save: Lagre notat
dialogue:
  send_to_firm: Send til føretaket
question:
  open: Spørsmål utan svar
  for_firm: Vi har spurt dykk om noko. Svar under Beskjedar.
  delay: Klagaren ber om at vedtaket ikkje blir sett i verk før klaga er avgjord (forvaltningslova §[deferral]). Svar i ein beskjed.
  asked: Føretaket har stilt eit spørsmål, og ventar på svar.
  read: Les og svar
  settle: Treng ikkje svar
  sent: Spørsmålet dykkar er sendt. Vi svarar her.
timeline:
  take_back_proposal: Forslaget er teke tilbake
  settle_question: Spørsmål er avklart
  message: Ny beskjed
  note: Nytt internt notat
  save_form: Utkastet er endra
  prepare_letter: Utkast til mangelbrev lagra
withdraw_news:
  title: Ta ned nyhenda
  words: Ingen utanom redaksjonen kan lese ho lenger. Teksten blir liggjande som utkast.
  submit: Ja, ta ho ned
may_not_apply: Treng du å sende inn søknader og meldingar? Be brukaradministratoren i føretaket om rolla Søkjar.
action:
  take_back_proposal: Ta tilbake forslaget
