by_post:
  receipt:
    next: Saken går til en saksbehandler. Dere får svar i brev.
    next_zone: Saken går til {zone}. Dere får svar i brev.
    summary_heading: Dette har vi registrert
  deficiency:
    how: Send svaret i posten eller på e-post, og oppgi saksnummeret. Trenger dere lengre tid, må dere si fra før fristen. Er brevet sendt etter datoen det har, er fristen forlenget med like mange dager.
    marked: Se side {page} av dokumentet.
  decision:
    appeal_stands: Har dere fått et tidligere brev om dette vedtaket, regnes fristen fra det brevet.
    appeal_how: Klagen skal være skriftlig og sendes til oss i posten eller på e-post. Skriv hvilket vedtak dere klager på, hva dere ønsker endret, og hvorfor (forvaltningsloven §[appeal_form]).
  acceptance:
    next: Si fra til oss hvilket foretak som gjør arbeidet, hvis det ikke alt er gjort.
  closing:
    asked: Vi ba om opplysninger {asked}, med svarfrist {due}, men har ikke fått svar på alt.
    next: Skal arbeidet behandles, må dere sende en ny søknad.
  completion:
    nature: Brevet bekrefter bare det som står her. Den som har gjort arbeidet, har ansvaret for at det er riktig utført. Brevet er ikke en ferdigattest etter plan- og bygningsloven.
  cover:
    title: Forsendelse
    enclosed: "Vedlagt følger: {title}"
  # The first paragraph of each kind of record that is posted.
  record:
    extend: "Vi trenger lengre tid på saken, og regner med å svare innen {day}. Grunnen er:"
    set_answer_date: Fristen for å svare på mangelbrevet er endret til {day}.
    time_granted: Dere har bedt om lengre frist. Den nye fristen er {day}.
    time_refused: "Dere har bedt om lengre frist. Vi kan ikke innvilge det, så fristen står fast. Grunnen er:"
    waive_items: Dere trenger ikke svare på punktene nedenfor. Eventuelle andre punkter i mangelbrevet gjelder fortsatt.
    withdraw_letter: Vi trekker mangelbrevet, og behandler saken videre. Dere trenger ikke svare på punktene nedenfor.
    remind: Fristen for å svare på mangelbrevet gikk ut {day}. Får vi ikke svar innen ti virkedager etter at dette brevet er sendt, kan saken bli avsluttet uten at vi har tatt stilling til den.
    remind_of_documentation: Arbeidet er meldt ferdig, men vi mangler noe av dokumentasjonen. Fristen er {day}. Ta kontakt hvis dere er usikre på hva som gjenstår.
    remind_of_duty: Vi minner om oppgaven nedenfor, som følger av tillatelsen. Fristen er {day}. Send oss en melding når den er oppfylt.
    remind_of_work: Arbeidet i saken er ikke meldt ferdig. Fristen er {day}. Meld det ferdig og send oss dokumentasjonen, eller be om mer tid.
    warn_of_lapse: Vi har ikke fått melding om at arbeidet er startet. Starter det ikke senest {day}, faller tillatelsen bort. Si fra til oss når det er i gang.
    lapse: Arbeidet er ikke meldt startet i tide, og tillatelsen gjelder ikke lenger. Skal arbeidet gjøres, må dere søke på nytt.
    return_documentation: Vi kan ikke godkjenne dokumentasjonen ennå. Rett det som står nedenfor, og send det til oss senest {day}.
    return_item: "Vi kan ikke godkjenne dokumentasjonen som er nevnt nedenfor. Rett den, og send den til oss på nytt. Grunnen er:"
    close: Vi har avsluttet saken.
    close_unaccepted: Vi har avsluttet saken uten å godta meldingen. Dette brevet gir ikke rett til å starte arbeidet. Skal det gjøres, må dere sende en ny melding.
    undo_work_report: "Vi har annullert meldingen om oppstart eller ferdig arbeid. Si fra til oss på nytt når det er aktuelt. Grunnen er:"
    reopen: "Vi har åpnet saken igjen. Grunnen er:"
    reopen_notice: "Svaret vårt på meldingen gjelder ikke lenger, og vi behandler den på nytt. Vent med arbeidet til dere får nytt svar. Grunnen er:"
    admit_appeal: Klagen kom etter fristen, men vi behandler den likevel (forvaltningsloven §[late_appeal]).
    reject_appeal: "Vi avviser klagen, og vedtaket står ved lag. Dere kan klage skriftlig til oss på avvisningen innen tre uker fra dere mottar dette brevet. Grunnen til avvisningen er:"
    send_on_appeal: Vi har ikke endret vedtaket, og har sendt klagen til klageinstansen, som avgjør den.
    overturn_decision: Klagen har ført fram. Vedtaket gjelder ikke lenger, og saken behandles på nytt.
    uphold_decision: Klageinstansen har avgjort klagen, og vedtaket står ved lag.
    notify_of_appeal: En annen part har klaget på vedtaket i saken. Vedtaket gjelder til klagen er avgjort, men kan bli endret. Ta kontakt hvis dere vil ha en kopi av klagen eller uttale dere.
    notify_of_transfer: Foretaket som er nevnt over, følger nå opp saken for dere i Entreprenørportalen, og får meldingene fra oss. Er dette feil, må dere si fra til oss.
    notify_of_withdrawn_appeal: Klagen fra den andre parten er trukket, og vedtaket står ved lag.
    announce_reversal: "Vi vurderer å omgjøre vedtaket i saken (forvaltningsloven §[reversal]). Dere kan uttale dere innen {day}. Grunnen er:"
    drop_reversal: "Vi trekker varselet om omgjøring, og vedtaket står ved lag. Grunnen er:"
    reverse_decision: "Vi opphever vedtaket i saken, og behandler den på nytt. Var arbeid godkjent, må det vente til dere får et nytt vedtak. Grunnen er:"
    overturn_reversal: Klagen på omgjøringen har ført fram, og saken får et nytt vedtak i samsvar med det.
    release_hold: "Arbeidet trenger ikke vente på den andre saken. Det kan utføres slik det er godkjent i denne. Grunnen er:"
    end_permit: "Tillatelsen er avsluttet, og dere skal ikke lenger rapportere om den. Grunnen er:"
    restore_permit: "Tillatelsen ble avsluttet ved en feil. Den gjelder igjen, med de samme oppgavene. Grunnen er:"
    cancel_appeal: En klage ble registrert på denne saken ved en feil. Dere kan se bort fra den, og vedtaket står ved lag.
  # The same, to the holder of a decision that another party has appealed.
  # The same, when the deadline has passed.
  late:
    remind_of_documentation: Arbeidet er meldt ferdig, men vi mangler noe av dokumentasjonen. Fristen var {day}. Send den så snart dere kan.
    remind_of_duty: Vi har ikke fått melding om oppgaven nedenfor, som følger av tillatelsen. Fristen var {day}. Send oss en melding så snart den er oppfylt.
    remind_of_work: Arbeidet i saken er ikke meldt ferdig. Fristen var {day}. Meld det ferdig og send oss dokumentasjonen, eller be om mer tid.
  other_party:
    admit_appeal: Klagen fra den andre parten kom etter fristen, men vi behandler den likevel (forvaltningsloven §[late_appeal]).
    reject_appeal: "Vi har avvist klagen fra den andre parten, og vedtaket står ved lag. Klageren kan klage på avvisningen."
    send_on_appeal: Vi har ikke endret vedtaket, og har sendt klagen fra den andre parten til klageinstansen, som avgjør den.
    overturn_decision: Klagen fra den andre parten har ført fram. Vedtaket gjelder ikke lenger, og saken behandles på nytt. Vent med arbeidet til dere får et nytt vedtak.
    uphold_decision: Klageinstansen har avgjort klagen fra den andre parten, og vedtaket står ved lag.
