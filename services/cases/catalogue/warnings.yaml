# Answers that are questioned before submission; fields that a form lacks are skipped. This file is not part of a case
# type's version, because a warning never blocks a case.

# Dates that describe a plan, and so should not have passed.
planned_dates: [planned_start, planned_end, takeover_date, temporary_until, until]

# Answers with which `old_meter_number` names a meter that this case does not take out of use.
old_meter_not_removed:
  meter_work: [move]

# Answers with which it names a meter that an earlier case may have removed.
old_meter_returned:
  meter_work: [hand_in]
