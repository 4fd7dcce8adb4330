# Field for the qualification required for outdoor work; the case type's page shows the same list.
fields:
  - name: qualification
    type: choice
    required: true
    label: {nb: Kompetansen til den som gjør arbeidet, nn: Kompetansen til den som gjer arbeidet, en: Qualification of whoever does the work}
    help:
      nb: ADK1 må være med hos både den som leder arbeidet og den som legger rørene.
      nn: ADK1 må vere med hos både den som leier arbeidet og den som legg røyra.
      en: Both whoever leads the work and whoever lays the pipes must hold ADK1.
    choices: trench_qualifications
