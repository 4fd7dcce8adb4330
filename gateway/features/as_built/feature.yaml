case_page:
  - {slot: contractor_status, template: contractor/parts/survey_warning.html, position: 10}
  - {slot: operator_documentation, template: operator/parts/survey_warning.html, position: 10}
  - {slot: objection, template: operator/parts/survey_objection.html, position: 10}
