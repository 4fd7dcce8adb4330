email:
  subject: "Case {number}: the permit may have been granted"
  body: |
    Hello,

    The deadline in case {number} ({type}, {place}) passed on {day}. If the application meets the standard requirements and no party is likely to object, the permit counts as granted and the appeal period has begun (Pollution Regulations, section {section}). Assess this, and inform the applicant.
  action: Open the case
