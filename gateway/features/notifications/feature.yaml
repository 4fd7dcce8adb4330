administration:
  - {href: /meldinger, title: sent_texts.title, lead: sent_texts.lead, group: content, position: 210}
chapters:
  - {slug: varsler, portal: contractor, group: follow, position: 70}
help:
  contractor:
    /min-side/varsler: varsler#velg-hvordan-du-far-beskjed
    /min-side/varsler/{case_id}: varsler#velg-hvordan-du-far-beskjed
  operator:
    /meldinger: drift#kom-meldingen-fram
    /meldinger/{key}: drift#kom-meldingen-fram
    /min-side/varsler: ansatt#hva-du-far-varsel-om
    /min-side/varsler/{case_id}: ansatt#hva-du-far-varsel-om
