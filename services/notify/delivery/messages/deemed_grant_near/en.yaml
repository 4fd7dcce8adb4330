email:
  subject: "Case {number} must be decided by {day}"
  body: |
    Hello,

    Unless case {number} ({type}, {place}) is decided by {day}, the permit may count as granted (Pollution Regulations, section {section}). The deadline can be extended only before it passes, and only in special circumstances.
  action: Open the case
