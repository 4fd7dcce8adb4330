search:
  everything: Søk i portalen
  submit: Vis treff
