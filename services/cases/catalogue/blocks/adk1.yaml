# The pipe layer's ADK certificate, which the national VA norm requires for work in a trench.
fields:
  - name: adk1_number
    type: text
    max_length: 40
    label: {nb: Nummer på ADK1-sertifikatet, nn: Nummer på ADK1-sertifikatet, en: ADK1 certificate number}
    help:
      nb: Kreves når arbeidet skjer i grøft.
      nn: Blir kravd når arbeidet skjer i grøft.
      en: Required when the work is in a trench.
  - name: adk1_date
    type: date
    label: {nb: ADK1-sertifikatet ble utstedt, nn: ADK1-sertifikatet vart utferda, en: ADK1 certificate issued}
    help:
      nb: Datoen på sertifikatet. Det er gyldig i {adk1_valid_years} år.
      nn: Datoen på sertifikatet. Det er gyldig i {adk1_valid_years} år.
      en: The date on the certificate. It is valid for {adk1_valid_years} years.
rules:
  - kind: past
    fields: [adk1_date]
    says:
      nb: Datoen ligger fram i tid. Skriv datoen som står på ADK1-sertifikatet.
      nn: Datoen ligg fram i tid. Skriv datoen som står på ADK1-sertifikatet.
      en: The date lies ahead. Write the date that is on the ADK1 certificate.
  - kind: order
    fields: [adk1_date, planned_start]
    said_at: adk1_date
    says:
      nb: ADK1-sertifikatet må være utstedt før arbeidet starter.
      nn: ADK1-sertifikatet må vere utferda før arbeidet startar.
      en: The ADK1 certificate must have been issued before the work starts.
  - kind: within
    fields: [adk1_date, planned_start]
    said_at: adk1_date
    days: =adk1_valid_days
    says:
      nb: ADK1-sertifikatet er gyldig i {adk1_valid_years} år, og er gått ut når arbeidet starter. Det må fornyes.
      nn: ADK1-sertifikatet er gyldig i {adk1_valid_years} år, og er gått ut når arbeidet startar. Det må fornyast.
      en: The ADK1 certificate is valid for {adk1_valid_years} years, and has run out when the work starts. It must be renewed.
