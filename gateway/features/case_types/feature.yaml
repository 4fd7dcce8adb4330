administration:
  - {href: /katalog, title: type_desk.title, lead: administration.types, group: casework, position: 20, roles: [administrator]}
chapters:
  - {slug: rorleggermelding, portal: contractor, group: apply, position: 30, is_for_case_types: true}
  - {slug: forhandsuttalelse, portal: contractor, group: apply, position: 40, is_for_case_types: true}
  - {slug: ledningskart, portal: contractor, group: apply, position: 50, is_for_case_types: true}
  - {slug: tilknytning, portal: contractor, group: apply, position: 60, is_for_case_types: true}
  - {slug: plugging, portal: contractor, group: apply, position: 70, is_for_case_types: true}
  - {slug: hovedledninger, portal: contractor, group: apply, position: 90, is_for_case_types: true}
  - {slug: paslipp-fett, portal: contractor, group: apply, position: 100, is_for_case_types: true}
  - {slug: paslipp-olje, portal: contractor, group: apply, position: 110, is_for_case_types: true}
  - {slug: utslipp, portal: contractor, group: apply, position: 120, is_for_case_types: true}
  - {slug: vannposter, portal: contractor, group: apply, position: 130, is_for_case_types: true}
  - {slug: sakstyper, portal: operator, group: running, position: 30}
  - {slug: sakstype-format, portal: operator, group: running, position: 40}
help:
  operator:
    /katalog: sakstyper
    /saker-etter-oppgradering: sakstyper#si-hva-en-godkjenning-betyr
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
