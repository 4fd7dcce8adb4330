# Numbers used by case types, each with its source. A case type refers to a number as `=name`, or as `{name}` inside a
# text. They are defaults: a utility with other rules publishes its own version of the affected types.

# The utility's processing deadlines, in weeks from when a case is complete.
answer_default_weeks: 3
# ^ Default where no rule was found (such as forhåndsuttalelser). Three weeks is this product's choice, and what most
# utilities state for their most common notices.
answer_notice_weeks: 3
# ^ Rørleggermelding: several large municipalities promise three weeks.
answer_connection_weeks: 3
# ^ Sanitærsøknad: utilities publish three weeks from a complete application. It must be decided before the building
# start permit is granted.
answer_mains_weeks: 4
# ^ Mains the municipality will take over: four weeks from complete drawings.
answer_discharge_weeks: 6
# ^ Discharge of oil or grease to the public sewer: six weeks.
answer_outlet_weeks: 6
# ^ Forurensningsforskriften chapter 12: an application within the standard rules is answered within
#   six weeks; outside them the law sets no absolute limit.
answer_appeal_weeks: 8
# ^ Time for the deciding body to prepare an appeal for the appeal body; eight weeks, as in building cases.
answer_standpipe_days: 10
# ^ Working days; short because approving a firm involves no technical plans. This product's choice.
answer_map_days: 5
# ^ Working days; short because a map is extracted from existing data. This product's choice.

appeal_weeks: 3
# ^ Forvaltningsloven section 29: three weeks from when the notice of the decision arrived. The act
#   is being replaced; change it here when the new one is in force.

# Certificates.
adk1_valid_years: 6
adk1_valid_days: 2192
# ^ ADK1 validity in days. Some regions reject older certificates; the national norm sets no limit.

# Temporary connections.
temporary_longest_days: 366
# ^ A temporary connection lasts at most a year and can be renewed, as at several utilities.

# Water meters.
meter_report_days: 14
# ^ A meter must be installed and reported within fourteen days of being issued.

# Fire water.
sprinkler_highest: 50
# ^ Litres per second; the highest sprinkler flow that any utility was found to promise to business premises.
sprinkler_highest_housing: 20
# ^ Maximum sprinkler flow for housing, in litres per second, from the same rules.

# Private outlets.
outlet_highest_pe: 49
# ^ Forurensningsforskriften chapter 12 covers outlets below 50 population equivalents (pe).
outlet_house_pe: 5
# ^ A dwelling counts as at least five population equivalents (pe).
neighbour_notice_days: 28
# ^ Forurensningsforskriften sections 12-4 and 15-4: those affected get four weeks to comment before the application.

# Stormwater.
retention_litres_per_m2: 27
# ^ Litres of stormwater to retain per square metre of sealed surface. This is one municipality's rule; others require a
# calculation.

# Repair orders (pålegg).
order_weeks: 3
# ^ The time commonly allowed for repairing a leak.

# Separators.
oil_control_years: 5
# ^ An oil separator is opened, emptied and inspected by an independent expert every fifth year
#   (NS-EN 858-2).
oil_control_months: 60
# ^ The oil separator inspection interval in months.
grease_increase_percent: 25
# ^ An increase in grease discharge above this percentage needs a new application.
