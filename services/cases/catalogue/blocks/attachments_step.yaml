# The form step for attachments; each case type adds its own fields.
step:
  key: attachments
  title: {nb: Vedlegg, nn: Vedlegg, en: Attachments}
  intro:
    nb: Last opp filene her. Dere kan sende inn selv om vi ikke er ferdige med å kontrollere dem.
    nn: Last opp filene her. De kan sende inn sjølv om vi ikkje er ferdige med å kontrollere dei.
    en: Upload the files here. You may submit although we have not finished inspecting them.
