deemed:
  ahead: Decide the case by {day}, or the permit may count as granted (Pollution Regulations, section {section}).
  passed: The deadline passed on {day}. If the application meets the standard requirements and no party is likely to object, the permit counts as granted. The appeal period has then begun (Pollution Regulations, section {section}).
  flag: Six-week limit
  special: The six-week limit
  special_yes: There are special circumstances, such as conflicting uses
  special_help: The day on which the permit counts as granted moves only in special circumstances, and only if the applicant is notified by {day}. A letter counts from when it is marked as sent.
sent_message:
  deemed_grant_near: The six-week deadline is near
  deemed_grant_passed: The six-week deadline has passed
