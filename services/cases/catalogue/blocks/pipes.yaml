# Fields for pipe dimensions and materials in a small job.
fields:
  - name: pipe_services
    type: choices
    required: true
    label: {nb: Ledninger arbeidet gjelder, nn: Leidningar arbeidet gjeld, en: Pipes concerned}
    help: {nb: Velg alle som gjelder., nn: Vel alle som gjeld., en: Choose all that apply.}
    choices: pipe_service
  - name: pipe_dimension
    type: number
    whole: true
    minimum: 10
    maximum: 2000
    unit: mm
    label: {nb: Utvendig dimensjon, nn: Utvendig dimensjon, en: Outer diameter}
    help:
      nb: Utvendig diameter på den største ledningen.
      nn: Utvendig diameter på den største leidningen.
      en: Outer diameter of the largest pipe.
  - name: pipe_length
    type: number
    minimum: 0
    maximum: 10000
    unit: m
    label: {nb: Lengde, nn: Lengd, en: Length}
    help:
      nb: Samlet lengde på ledningene som legges eller fornyes.
      nn: Samla lengd på leidningane som blir lagde eller fornya.
      en: Total length of the pipes laid or renewed.
  - name: pipe_material
    type: choice
    label: {nb: Materiale, nn: Materiale, en: Material}
    help:
      nb: Materialet i de nye rørene.
      nn: Materialet i dei nye røyra.
      en: The material of the new pipes.
    choices: pipe_material
