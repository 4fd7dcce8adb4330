public_notice:
  same_day: "{day} fra kl. {starts} til kl. {ends}"
  more_days: "fra {starts} til {ends}"
  open_ended: "fra {starts}. Vi vet ennå ikke når det er tilbake"
  expected: "Vi regner med at vannet er tilbake {ends}."
  open: "Vi vet ennå ikke når vannet er tilbake."
  still_off: "Dette gjelder ikke den andre stengingen ({areas}), som har sin egen melding."
  retracted: "Vi meldte ved en feil at vannet var stengt."
  concerns: "Dette gjelder stengingen {starts}."
  moved_from: "Stengingen var varslet til {starts}."
  still_boil: "Kokevarselet gjelder fortsatt: {areas}. Kok det du skal bruke til mat og drikke der."
  ended_in: "Dette gjelder ikke lenger: {areas}."
  stopped: "Du er meldt av, og får ikke flere varsler om vannet."
  another_applies: "Én melding for adressen din er avsluttet, men denne gjelder fortsatt."
  at: "Gjelder {addresses}."
  not_here:
    closure: "Rettet: Stengingen gjelder ikke {address}"
    advisory: "Rettet: Kokevarselet gjelder ikke {address}"
    flood: "Rettet: Flomvarselet gjelder ikke {address}"
    lead: "Området er endret til {area}, og adressen din er utenfor."
  planned_closure:
    title: "Vannet blir stengt: {area}"
    lead: "Vi stenger vannet {period}."
    advice: |
      Tapp vann til mat og drikke før vi stenger.
      Hold kranene lukket, og la vaskemaskin og oppvaskmaskin stå mens vannet er borte.
      La en kaldtvannskran renne til vannet er klart når det er tilbake.
  acute_closure:
    title: "Vannet er stengt: {area}"
    lead: "Vi stengte vannet {starts}. {expected}"
    advice: |
      Hold kranene lukket, og la vaskemaskin og oppvaskmaskin stå mens vannet er borte.
      La en kaldtvannskran renne til vannet er klart når det er tilbake.
  changed_time:
    title: "Ny tid for stengingen: {area}"
    lead: "Vannet vil være stengt {period}."
    advice: |
      Tapp vann til mat og drikke før vi stenger.
      Hold kranene lukket, og la vaskemaskin og oppvaskmaskin stå mens vannet er borte.
      La en kaldtvannskran renne til vannet er klart når det er tilbake.
  closure_cancelled:
    title: "Stengingen er avlyst: {area}"
    lead: "Vannet blir ikke stengt likevel."
    advice: "Du trenger ikke gjøre noe."
  water_back:
    title: "Vannet er tilbake: {area}"
    lead: "Vannet kan være misfarget og ha luft i seg en stund."
    advice: |
      Åpne en kaldtvannskran forsiktig, og la den renne til vannet er klart.
      Vent med klesvasken til vannet er klart.
  boil_water:
    title: "Kok vannet: {area}"
    lead: "Drikkevannet kan være forurenset siden {starts}. Kok det du skal bruke til mat og drikke, helt til vi sier fra at vannet er trygt."
    advice: |
      La vannet fosskoke, og avkjøl det før du drikker det.
      Bruk kokt vann til drikke, matlaging, tannpuss og isbiter, og til å skylle frukt og grønnsaker.
      Du kan dusje og vaske klær som vanlig, men ikke svelg vannet.
      Si fra til naboer som kanskje ikke har sett varselet.
  boil_water_lifted:
    title: "Vannet er trygt igjen: {area}"
    lead: "Du trenger ikke koke vannet lenger."
    advice: |
      La kaldtvannet renne i noen minutter før du drikker av det.
      Kast isbiter som er laget av ukokt vann.
  flood:
    title: "Fare for flom: {area}"
    lead: "Vi venter mye vann {period}."
    advice: |
      Flytt det som ikke tåler vann, opp fra kjeller og garasje.
      Se til at sluk og rister rundt huset er åpne.
      Hold deg unna elver, bekker og vann som står i veien.
      Ring 110 hvis noen er i fare.
  corrected: "Rettet: {title}"
  closure_postponed:
    title: "Stengingen er utsatt: {area}"
    lead: "Vannet blir ikke stengt som varslet. Vi sier fra når ny tid er klar."
    advice: "Du trenger ikke gjøre noe nå."
