deemed:
  ahead: Decide the case by {day}, or the permit may count as granted (Pollution Regulations, section {section}).
  passed: The deadline passed on {day}. If the application meets the standard requirements and no party is likely to object, the permit counts as granted. The appeal period has then begun (Pollution Regulations, section {section}).
sent_message:
  deemed_grant_near: The six-week deadline is near
  deemed_grant_passed: The six-week deadline has passed
