by_post:
  receipt:
    next: Saka går til ein saksbehandlar. De får svar i brev.
    next_zone: Saka går til {zone}. De får svar i brev.
    summary_heading: Dette har vi registrert
  deficiency:
    how: Send svaret i posten eller på e-post, og oppgi saksnummeret. Treng de lengre tid, må de seie frå før fristen. Er brevet sendt etter datoen det har, er fristen forlengd med like mange dagar.
    marked: Sjå side {page} av dokumentet.
  decision:
    appeal_stands: Har de fått eit tidlegare brev om dette vedtaket, blir fristen rekna frå det brevet.
    appeal_how: Klaga skal vere skriftleg og sendast til oss i posten eller på e-post. Skriv kva vedtak de klagar på, kva de ønskjer endra, og kvifor (forvaltningslova §[appeal_form]).
  acceptance:
    next: Sei frå til oss kva føretak som gjer arbeidet, om det ikkje alt er gjort.
  closing:
    asked: Vi bad om opplysningar {asked}, med svarfrist {due}, men har ikkje fått svar på alt.
    next: Skal arbeidet behandlast, må de sende ein ny søknad.
  completion:
    nature: Brevet stadfestar berre det som står her. Den som har gjort arbeidet, har ansvaret for at det er rett utført. Brevet er ikkje ein ferdigattest etter plan- og bygningslova.
  cover:
    title: Sending
    enclosed: "Vedlagt følgjer: {title}"
  # The first paragraph of each kind of record that is posted.
  record:
    extend: "Vi treng lengre tid på saka, og reknar med å svare innan {day}. Grunnen er:"
    set_answer_date: Fristen for å svare på mangelbrevet er endra til {day}.
    time_granted: De har bedt om lengre frist. Den nye fristen er {day}.
    time_refused: "De har bedt om lengre frist. Vi kan ikkje innvilge det, så fristen står fast. Grunnen er:"
    waive_items: De treng ikkje svare på punkta nedanfor. Eventuelle andre punkt i mangelbrevet gjeld framleis.
    withdraw_letter: Vi trekkjer mangelbrevet, og behandlar saka vidare. De treng ikkje svare på punkta nedanfor.
    remind: Fristen for å svare på mangelbrevet gjekk ut {day}. Får vi ikkje svar innan ti vyrkedagar etter at dette brevet er sendt, kan saka bli avslutta utan at vi har teke stilling til henne.
    remind_of_documentation: Arbeidet er meldt ferdig, men vi manglar noko av dokumentasjonen. Fristen er {day}. Ta kontakt om de er usikre på kva som står att.
    remind_of_duty: Vi minner om oppgåva nedanfor, som følgjer av løyvet. Fristen er {day}. Send oss ei melding når ho er oppfylt.
    remind_of_work: Arbeidet i saka er ikkje meldt ferdig. Fristen er {day}. Meld det ferdig og send oss dokumentasjonen, eller be om meir tid.
    warn_of_lapse: Vi har ikkje fått melding om at arbeidet er starta. Startar det ikkje seinast {day}, fell løyvet bort. Sei frå til oss når det er i gang.
    lapse: Arbeidet er ikkje meldt starta i tide, og løyvet gjeld ikkje lenger. Skal arbeidet gjerast, må de søkje på nytt.
    return_documentation: Vi kan ikkje godkjenne dokumentasjonen enno. Rett det som står nedanfor, og send det til oss seinast {day}.
    return_item: "Vi kan ikkje godkjenne dokumentasjonen som er nemnd nedanfor. Rett han, og send han til oss på nytt. Grunnen er:"
    close: Vi har avslutta saka.
    close_unaccepted: Vi har avslutta saka utan å godta meldinga. Dette brevet gir ikkje rett til å starte arbeidet. Skal det gjerast, må de sende ei ny melding.
    undo_work_report: "Vi har annullert meldinga om oppstart eller ferdig arbeid. Sei frå til oss på nytt når det er aktuelt. Grunnen er:"
    reopen: "Vi har opna saka att. Grunnen er:"
    reopen_notice: "Svaret vårt på meldinga gjeld ikkje lenger, og vi behandlar henne på nytt. Vent med arbeidet til de får nytt svar. Grunnen er:"
    admit_appeal: Klaga kom etter fristen, men vi behandlar henne likevel (forvaltningslova §[late_appeal]).
    reject_appeal: "Vi avviser klaga, og vedtaket står ved lag. De kan klage skriftleg til oss på avvisinga innan tre veker frå de får dette brevet. Grunnen til avvisinga er:"
    send_on_appeal: Vi har ikkje endra vedtaket, og har sendt klaga til klageinstansen, som avgjer henne.
    overturn_decision: Klaga har ført fram. Vedtaket gjeld ikkje lenger, og saka blir behandla på nytt.
    uphold_decision: Klageinstansen har avgjort klaga, og vedtaket står ved lag.
    notify_of_appeal: Ein annan part har klaga på vedtaket i saka. Vedtaket gjeld til klaga er avgjord, men kan bli endra. Ta kontakt om de vil ha ein kopi av klaga eller uttale dykk.
    notify_of_transfer: Føretaket som er nemnt over, følgjer no opp saka for dykk i Entreprenørportalen, og får meldingane frå oss. Er dette feil, må de seie frå til oss.
    notify_of_withdrawn_appeal: Klaga frå den andre parten er trekt, og vedtaket står ved lag.
    announce_reversal: "Vi vurderer å gjere om vedtaket i saka (forvaltningslova §[reversal]). De kan uttale dykk innan {day}. Grunnen er:"
    drop_reversal: "Vi trekkjer varselet om omgjering, og vedtaket står ved lag. Grunnen er:"
    reverse_decision: "Vi opphevar vedtaket i saka, og behandlar ho på nytt. Var arbeid godkjent, må det vente til de får eit nytt vedtak. Grunnen er:"
    overturn_reversal: Klaga på omgjeringa har ført fram, og saka får eit nytt vedtak i samsvar med det.
    release_hold: "Arbeidet treng ikkje vente på den andre saka. Det kan utførast slik det er godkjent i denne. Grunnen er:"
    end_permit: "Løyvet er avslutta, og de skal ikkje lenger rapportere om det. Grunnen er:"
    restore_permit: "Løyvet vart avslutta ved ein feil. Det gjeld igjen, med dei same oppgåvene. Grunnen er:"
    cancel_appeal: Ei klage vart registrert på denne saka ved ein feil. De kan sjå bort frå henne, og vedtaket står ved lag.
  # The same, when the deadline has passed.
  late:
    remind_of_documentation: Arbeidet er meldt ferdig, men vi manglar noko av dokumentasjonen. Fristen var {day}. Send han så snart de kan.
    remind_of_duty: Vi har ikkje fått melding om oppgåva nedanfor, som følgjer av løyvet. Fristen var {day}. Send oss ei melding så snart ho er oppfylt.
    remind_of_work: Arbeidet i saka er ikkje meldt ferdig. Fristen var {day}. Meld det ferdig og send oss dokumentasjonen, eller be om meir tid.
  other_party:
    admit_appeal: Klaga frå den andre parten kom etter fristen, men vi behandlar henne likevel (forvaltningslova §[late_appeal]).
    reject_appeal: "Vi har avvist klaga frå den andre parten, og vedtaket står ved lag. Klagaren kan klage på avvisinga."
    send_on_appeal: Vi har ikkje endra vedtaket, og har sendt klaga frå den andre parten til klageinstansen, som avgjer henne.
    overturn_decision: Klaga frå den andre parten har ført fram. Vedtaket gjeld ikkje lenger, og saka blir behandla på nytt. Vent med arbeidet til de får eit nytt vedtak.
    uphold_decision: Klageinstansen har avgjort klaga frå den andre parten, og vedtaket står ved lag.
