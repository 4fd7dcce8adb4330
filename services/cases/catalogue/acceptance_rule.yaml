# The built-in rule for automatic acceptance. It leaves out frost damage, which the subscriber may
# have to pay for, and every replacement that needs an assessment of the meter's size.
name: Bytte av vanlig vannmåler
enabled: false
case_type: VMAL
answers:
  meter_work: [replace]
  meter_use: [water, sewer]
  replace_reason: [age, broken]
  meter_size: [dn20]
  has_sprinkler: ["no"]
