refusal:
  WarningsUnconfirmed: Some answers look wrong. Correct them, or confirm that they are right.
field:
  meter_fitted: "Meter {value} has already been reported as fitted. Check the number."
  meter_removed: "Meter {value} has already been reported as removed. Check the number."
  meter_same: "The old and the new meter have the same number. Check the numbers."
  unusual: The answer is unusual. Check that it is right.
  flat_in_house: The address has flat {value}, but the building is given as a detached house. Choose the right kind of building.
  planned_date_passed: "The date has passed. Check the day and the year."
  meter_in_doubt: The meter details need checking. The warnings on the case say why.
  far_away: The coordinates are {value} km away. Check the numbers and the UTM zone.
  off_property: The route is {value} m from the property. Check that it is drawn in the right place.
warning:
  heading: Is this right?
  go_on: Correct the answer, or continue if it is right.
  send: Correct the answer, or submit if it is right.
