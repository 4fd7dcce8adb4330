administration:
  - {href: /ordlyd, title: wording.letters, lead: wording.letters_lead, group: content, position: 220, roles: [administrator]}
chapters:
  - {slug: ordlyd, portal: operator, group: running, position: 80}
help:
  operator:
    /ordlyd: ordlyd
    /ordlyd/{family}/{key}/{language}: ordlyd#endre-en-tekst
permissions:
  edit_wording: [administrator]
