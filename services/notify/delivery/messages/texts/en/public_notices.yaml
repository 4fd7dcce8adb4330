public_notice:
  same_day: "on {day} from {starts} to {ends}"
  more_days: "from {starts} to {ends}"
  expected: "We expect the water to be back on {ends}."
  open: "We do not know yet when the water will be back."
  still_boil: "The boil-water notice still holds: {areas}. Boil what you use for food and drink there."
  planned_closure:
    title: "The water will be shut off: {area}"
    lead: "We shut off the water {period}."
    advice: |
      Fill some water for food and drink before we shut it off.
      Keep the taps closed, and do not use the washing machine or dishwasher while the water is off.
      When the water is back, run a cold tap until the water is clear.
  acute_closure:
    title: "The water is shut off: {area}"
    lead: "We had to shut off the water on {starts}. {expected}"
    advice: |
      Keep the taps closed, and do not use the washing machine or dishwasher while the water is off.
      When the water is back, run a cold tap until the water is clear.
  changed_time:
    title: "New time for the closure: {area}"
    lead: "The water is shut off {period}."
    advice: |
      Fill some water for food and drink before we shut it off.
      Keep the taps closed, and do not use the washing machine or dishwasher while the water is off.
      When the water is back, run a cold tap until the water is clear.
  closure_cancelled:
    title: "The closure is cancelled: {area}"
    lead: "The water will not be shut off after all."
    advice: "You need not do anything."
  water_back:
    title: "The water is back: {area}"
    lead: "The water may be discoloured and hold air for a while."
    advice: |
      Open a cold tap carefully, and let it run until the water is clear.
      Do not wash clothes until the water is clear.
  boil_water:
    title: "Boil the water: {area}"
    lead: "The drinking water may have been contaminated since {starts}. Boil what you use for food and drink until we say that the water is safe."
    advice: |
      Bring the water to a rolling boil, and let it cool before you drink it.
      Use boiled water for drinking, cooking, brushing teeth and ice cubes, and for rinsing fruit and vegetables.
      You can shower and wash clothes as usual, but do not swallow the water.
      Tell neighbours who may not have seen this notice.
  boil_water_lifted:
    title: "The water is safe again: {area}"
    lead: "You no longer need to boil the water."
    advice: |
      Let the cold water run for some minutes before you drink it.
      Throw away ice cubes made of water that was not boiled.
  flood:
    title: "Danger of flooding: {area}"
    lead: "We expect a lot of water {period}."
    advice: |
      Move what must not get wet up from the basement and the garage.
      Make sure that drains and gratings around the house are open.
      Stay away from rivers, streams and water on the road.
      Call 110 if anybody is in danger.
