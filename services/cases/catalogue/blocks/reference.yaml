# Field for the firm's own reference for the job.
fields:
  - name: own_reference
    type: text
    max_length: 100
    label: {nb: Deres referanse, nn: Dykkar referanse, en: Your reference}
    help:
      nb: Prosjektnavn eller ordrenummer. Vi gjentar det i brevene våre.
      nn: Prosjektnamn eller ordrenummer. Vi tek det opp att i breva våre.
      en: Project name or order number. We repeat it in our letters.
