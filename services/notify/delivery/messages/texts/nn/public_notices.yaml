public_notice:
  same_day: "{day} frå kl. {starts} til kl. {ends}"
  more_days: "frå {starts} til {ends}"
  open_ended: "frå {starts}. Vi veit enno ikkje når det er tilbake"
  expected: "Vi reknar med at vatnet er tilbake {ends}."
  open: "Vi veit enno ikkje når vatnet er tilbake."
  still_off: "Dette gjeld ikkje den andre stenginga ({areas}), som har si eiga melding."
  retracted: "Vi melde ved ein feil at vatnet var stengt."
  concerns: "Dette gjeld stenginga {starts}."
  moved_from: "Stenginga var varsla til {starts}."
  still_boil: "Kokevarselet gjeld framleis: {areas}. Kok det du skal bruke til mat og drikke der."
  ended_in: "Dette gjeld ikkje lenger: {areas}."
  stopped: "Du er meld av, og får ikkje fleire varsel om vatnet."
  another_applies: "Éi melding for adressa di er avslutta, men denne gjeld framleis."
  at: "Gjeld {addresses}."
  not_here:
    closure: "Retta: Stenginga gjeld ikkje {address}"
    advisory: "Retta: Kokevarselet gjeld ikkje {address}"
    flood: "Retta: Flaumvarselet gjeld ikkje {address}"
    lead: "Området er endra til {area}, og adressa di er utanfor."
  planned_closure:
    title: "Vatnet blir stengt: {area}"
    lead: "Vi stengjer vatnet {period}."
    advice: |
      Tapp vatn til mat og drikke før vi stengjer.
      Hald kranane lukka, og lat vaskemaskin og oppvaskmaskin stå medan vatnet er borte.
      Lat ein kaldtvasskran renne til vatnet er klårt når det er tilbake.
  acute_closure:
    title: "Vatnet er stengt: {area}"
    lead: "Vi stengde vatnet {starts}. {expected}"
    advice: |
      Hald kranane lukka, og lat vaskemaskin og oppvaskmaskin stå medan vatnet er borte.
      Lat ein kaldtvasskran renne til vatnet er klårt når det er tilbake.
  changed_time:
    title: "Ny tid for stenginga: {area}"
    lead: "Vatnet vil vere stengt {period}."
    advice: |
      Tapp vatn til mat og drikke før vi stengjer.
      Hald kranane lukka, og lat vaskemaskin og oppvaskmaskin stå medan vatnet er borte.
      Lat ein kaldtvasskran renne til vatnet er klårt når det er tilbake.
  closure_cancelled:
    title: "Stenginga er avlyst: {area}"
    lead: "Vatnet blir ikkje stengt likevel."
    advice: "Du treng ikkje gjere noko."
  water_back:
    title: "Vatnet er tilbake: {area}"
    lead: "Vatnet kan vere misfarga og ha luft i seg ei stund."
    advice: |
      Opne ein kaldtvasskran forsiktig, og lat han renne til vatnet er klårt.
      Vent med klesvasken til vatnet er klårt.
  boil_water:
    title: "Kok vatnet: {area}"
    lead: "Drikkevatnet kan vere forureina sidan {starts}. Kok det du skal bruke til mat og drikke, heilt til vi seier frå at vatnet er trygt."
    advice: |
      Lat vatnet fosskoke, og kjøl det ned før du drikk det.
      Bruk kokt vatn til drikke, matlaging, tannpuss og isbitar, og til å skylje frukt og grønsaker.
      Du kan dusje og vaske klede som vanleg, men ikkje svelg vatnet.
      Sei frå til naboar som kanskje ikkje har sett varselet.
  boil_water_lifted:
    title: "Vatnet er trygt igjen: {area}"
    lead: "Du treng ikkje koke vatnet lenger."
    advice: |
      Lat kaldtvatnet renne i nokre minutt før du drikk av det.
      Kast isbitar som er laga av ukokt vatn.
  flood:
    title: "Fare for flaum: {area}"
    lead: "Vi ventar mykje vatn {period}."
    advice: |
      Flytt det som ikkje toler vatn, opp frå kjellar og garasje.
      Sjå til at sluk og rister rundt huset er opne.
      Hald deg unna elver, bekker og vatn som står i vegen.
      Ring 110 om nokon er i fare.
  corrected: "Retta: {title}"
  closure_postponed:
    title: "Stenginga er utsett: {area}"
    lead: "Vatnet blir ikkje stengt som varsla. Vi seier frå når ny tid er klar."
    advice: "Du treng ikkje gjere noko no."
