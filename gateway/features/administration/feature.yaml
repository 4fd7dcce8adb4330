menu:
  - href: /administrasjon
    label: administration.title
    position: 210
administration:
  - {href: /oppsett/klart, title: ready.title, lead: administration.ready, group: portal, position: 10, roles: [administrator]}
  - {href: /kontaktpunkter, title: contacts.title, lead: administration.contacts, group: content, position: 110, roles: [editor, administrator, duty_officer, zone_operator]}
  - {href: /oppsett, title: setup.title, lead: administration.setup, group: portal, position: 150}
  - {href: /drift, title: running.title, lead: administration.running, group: portal, position: 240, roles: [administrator]}
chapters:
  - {slug: kontaktpunkter, portal: operator, group: editor, position: 40}
  - {slug: ta-i-bruk, portal: operator, group: running, position: 10}
  - {slug: drift, portal: operator, group: running, position: 120}
help:
  operator:
    /administrasjon: ta-i-bruk
    /drift: drift
    /kontaktpunkter: kontaktpunkter
    /kontaktpunkter/soner/{code}: kontaktpunkter
    /kontaktpunkter/{purpose}: kontaktpunkter
    /oppsett: ta-i-bruk#sett-opp-vannverket
    /oppsett/klart: ta-i-bruk#sett-opp-vannverket
    /oppsett/moduler: ta-i-bruk#velg-moduler
    /oppsett/vedtak: ta-i-bruk#et-lite-kontor
    /oppsett/personvern: ta-i-bruk#sett-opp-vannverket
    /oppsett/huskede-telefoner: ansatte#krav-til-innlogging
    /oppsett/to-trinn: ansatte#krav-til-innlogging
    /oppsett/ubrukte-kontoer: ansatte#krav-til-innlogging
    /oppsett/vannverket: ta-i-bruk#sett-opp-vannverket
permissions:
  edit_contacts: [editor, administrator]
  set_up_portal: [administrator]
  edit_zone_contacts: [editor, administrator, zone_operator]
