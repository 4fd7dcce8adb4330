# The cases that the demo utility routes to its specialist.
- {name: Store vannmålere, case_type: VMAL, answers: {meter_size: [dn40, larger]}}
- {name: Fettutskillere, case_type: PASL-FETT}
