# The form step for the parties to the case; each case type adds its own fields.
step:
  key: parties
  title: {nb: Parter, nn: Partar, en: Parties}
  intro:
    nb: Hvem som gjør arbeidet, og hvem det gjøres for.
    nn: Kven som gjer arbeidet, og kven det blir gjort for.
    en: Who does the work, and for whom.
