handling_time:
  title: Measured handling time
  same_day: on the same day
  within:
    one: within one day
    other: within {count} days
  median: Half are answered {within}
  both: Half were answered {median}, and nine in ten {p90}.
  basis: Measured over {cases} cases in the past year, in calendar days. It includes the time that firms took to fix deficiencies.
