administration:
  - {href: /katalog, title: type_desk.title, lead: administration.types, group: casework, position: 20, roles: [administrator]}
chapters:
  - {slug: rorleggermelding, portal: contractor, group: apply, position: 30}
  - {slug: forhandsuttalelse, portal: contractor, group: apply, position: 40}
  - {slug: ledningskart, portal: contractor, group: apply, position: 50}
  - {slug: tilknytning, portal: contractor, group: apply, position: 60}
  - {slug: plugging, portal: contractor, group: apply, position: 70}
  - {slug: hovedledninger, portal: contractor, group: apply, position: 90}
  - {slug: paslipp-fett, portal: contractor, group: apply, position: 100}
  - {slug: paslipp-olje, portal: contractor, group: apply, position: 110}
  - {slug: utslipp, portal: contractor, group: apply, position: 120}
  - {slug: vannposter, portal: contractor, group: apply, position: 130}
  - {slug: sakstyper, portal: operator, group: running, position: 30}
  - {slug: sakstype-format, portal: operator, group: running, position: 40}
help:
  operator:
    /katalog: sakstyper
    /katalog/ny: sakstyper#lag-en-ny-sakstype
    /katalog/{code}/ny: sakstyper#importer-og-eksporter-yaml
    /katalog/{code}/rediger: sakstyper#endre-et-skjema
    /katalog/{code}/rediger/om: sakstyper#endre-et-skjema
    /katalog/{code}/rediger/steg: sakstyper#endre-et-skjema
    /katalog/{code}/rediger/sporsmal: sakstyper#still-et-sporsmal-bare-av-og-til
    /katalog/{code}/rediger/fellesdeler: sakstyper#bruk-fellesdeler
    /katalog/{code}/rediger/innstillinger: sakstyper#endre-et-skjema
    /katalog/{code}/rediger/innstilling: sakstyper#endre-et-skjema
    /katalog/{code}/rediger/publiser: sakstyper#publiser-skjemaet
