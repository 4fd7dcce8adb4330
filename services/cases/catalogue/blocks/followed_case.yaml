# Field for the earlier case that this case refers to.
fields:
  - name: followed_case
    type: case
    refers_to: open
    required: true
    label: {nb: Saken det gjelder, nn: Saka det gjeld, en: The case concerned}
    help:
      nb: "Saksnummeret i portalen, for eksempel VA-2026-000123. Det står øverst på saken og i brevene."
      nn: "Saksnummeret i portalen, til dømes VA-2026-000123. Det står øvst på saka og i breva."
      en: "The portal's case number, for example VA-2026-000123. It stands on top of the case and in the letters."
