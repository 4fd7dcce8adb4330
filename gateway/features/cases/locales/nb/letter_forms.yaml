picking:
  checklist: Sjekkliste
  checklist_help: Kryss av for det som ikke er i orden. Hvert kryss blir et punkt i brevet.
  other_items: Flere standardtekster
  conditions: Velg standardvilkår
  assumptions: Velg standardforutsetninger
  reasons: Velg standardtekster
  legal_bases: Velg hjemler
  ask_about: Merk mangel
  drop: Ta punktet ut av brevet
  enclose: Legg ved filer
  enclosures: Filer som følger brevet
  addition_help: Søkeren får beskjed og et oppdatert brev. Legger du til punkter, blir svarfristen minst {weeks} uker fra i dag.
  send_addition: Send tillegget
items:
  enclosure: Vedlegg til brevet
decision:
  legal_basis: Hjemmel
  legal_basis_help: Reglene vedtaket bygger på. Står i brevet, og må fylles ut ved avslag.
action:
  add_to_letter: Legg til i mangelbrevet
timeline:
  add_to_letter: Mangelbrevet er utvidet
trail:
  did:
    letter_extended: Mangelbrev utvidet
field:
  legal_basis_required: Et avslag må vise til reglene det bygger på.
  nothing_added: Legg til minst ett punkt eller én fil.
  too_many_items: Et mangelbrev kan ha høyst {most} åpne punkter.
  unknown_point: Sjekklisten for denne saken har ikke punktet {name}.
