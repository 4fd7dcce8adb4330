# The case types, meters and swap of owners.py.
reply_type: PALEGG
paper_type: UTSL
swap_type: VMAL
meters: {Eksempelveien 12: "41200312", Eksempelveien 14: "41200314"}
swap: {title: Målerbytte, meter_work: replace, old_meter_number: "41200377", old_meter_reading: 1482, new_meter_number: "77004521", fitted_on: {days: 0}}
