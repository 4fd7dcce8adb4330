# What this software is, for catalogues of public code (https://yml.publiccode.tools).
publiccodeYmlVersion: "0.4"
name: Entreprenørportalen
# Replace this with the repository's public URL.
url: "https://code.example/entreprenorportalen.git"
softwareVersion: 0.6.0
platforms: [web]
categories: [case-management, workflow-management, government-websites]
developmentStatus: beta
softwareType: standalone/web
intendedAudience:
  scope: [environment, local-authorities]
  countries: ["NO"]
description:
  nb:
    shortDescription: Én vei inn til vann- og avløpsetaten for rørleggere, entreprenører og konsulenter.
    longDescription: >
      Foretak registrerer seg, logger inn med to faktorer, søker, følger sakene sine og leverer sluttdokumentasjon. Etaten behandler
      sakene i en egen portal. En akuttmelding når alltid den som har vakt, uten innlogging og selv om en del av systemet er nede.
      Portalen driftes av etaten selv, og én installasjon kan betjene flere.
    features:
      - Søknader, meldinger og bestillinger med veiledning for hver sakstype
      - Journal etter Noark, brev som PDF/UA og viruskontroll av vedlegg
      - Akuttmeldinger som ringer vakten
      - Bokmål, nynorsk og engelsk
  en:
    shortDescription: One way in to a municipal water and wastewater utility for plumbers, contractors and consultants.
    longDescription: >
      Firms register, log in with two factors, apply, follow their cases and deliver final documentation. The utility's staff answer in a
      portal of their own. Anyone can report an emergency, and an accepted report reaches the person on call even if one process
      is down. Utilities run it themselves, and one installation can serve several.
    features:
      - Applications, notices and orders with guidance for each type of case
      - A journal by the Noark standard, letters as PDF/UA, virus control of attachments
      - Emergency reports that page the person on call
      - Bokmål, nynorsk and English
legal:
  license: EUPL-1.2
maintenance:
  type: community
  contacts:
    - name: The maintainers of Entreprenørportalen
localisation:
  localisationReady: true
  availableLanguages: [nb, nn, en]
dependsOn:
  open:
    - { name: PostgreSQL, versionMin: "15" }
    - { name: RabbitMQ, versionMin: "3.10" }
    - { name: ClamAV, versionMin: "1.0" }
