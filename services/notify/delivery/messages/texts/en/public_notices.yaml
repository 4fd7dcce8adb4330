public_notice:
  same_day: "on {day} from {starts} to {ends}"
  more_days: "from {starts} to {ends}"
  open_ended: "from {starts}. We do not know yet when it will be back"
  expected: "We expect the water to be back on {ends}."
  open: "We do not know yet when the water will be back."
  still_off: "This does not concern the other shut-off ({areas}), which has its own notice."
  retracted: "We reported by mistake that the water was off."
  concerns: "This concerns the shut-off on {starts}."
  moved_from: "The shut-off was announced for {starts}."
  still_boil: "The boil-water notice still applies to: {areas}. In these areas, boil water before using it for food or drink."
  ended_in: "This no longer applies to: {areas}."
  stopped: "You are unsubscribed, and will get no more alerts about the water."
  another_applies: "One notice for your address has ended, but this one still applies."
  at: "For {addresses}."
  not_here:
    closure: "Corrected: The shut-off does not affect {address}"
    advisory: "Corrected: The boil-water notice does not apply to {address}"
    flood: "Corrected: The flood warning does not apply to {address}"
    lead: "The area has been changed to {area}, and your address is outside it."
  planned_closure:
    title: "The water will be shut off: {area}"
    lead: We will shut off the water {period}.
    advice: |
      Store some water for cooking and drinking before we shut it off.
      Keep the taps closed, and do not use the washing machine or dishwasher while the water is off.
      When the water is back, run a cold tap until the water is clear.
  acute_closure:
    title: "The water is shut off: {area}"
    lead: "We shut off the water on {starts}. {expected}"
    advice: |
      Keep the taps closed, and do not use the washing machine or dishwasher while the water is off.
      When the water is back, run a cold tap until the water is clear.
  changed_time:
    title: "New time for the water shut-off: {area}"
    lead: The water will be off {period}.
    advice: |
      Store some water for cooking and drinking before we shut it off.
      Keep the taps closed, and do not use the washing machine or dishwasher while the water is off.
      When the water is back, run a cold tap until the water is clear.
  closure_cancelled:
    title: "Water shut-off cancelled: {area}"
    lead: "The water will not be shut off after all."
    advice: You do not need to do anything.
  water_back:
    title: "The water is back: {area}"
    lead: The water may be discoloured or contain air for a while.
    advice: |
      Open a cold tap carefully, and let it run until the water is clear.
      Do not wash clothes until the water is clear.
  boil_water:
    title: "Boil your water: {area}"
    lead: The drinking water may have been contaminated since {starts}. Boil all water for food and drink until we tell you it is safe.
    advice: |
      Bring the water to a rolling boil, and let it cool before you drink it.
      Use boiled water for drinking, cooking, brushing teeth and ice cubes, and for rinsing fruit and vegetables.
      You can shower and wash clothes as usual, but do not swallow the water.
      Tell neighbours who may not have seen this notice.
  boil_water_lifted:
    title: "The water is safe again: {area}"
    lead: "You no longer need to boil the water."
    advice: |
      Run the cold tap for a few minutes before you drink the water.
      Throw away any ice cubes made with unboiled water.
  flood:
    title: "Flood warning: {area}"
    lead: We expect high water levels {period}.
    advice: |
      Move anything that could be damaged by water out of basements and garages.
      Make sure that drains and gratings around your home are clear.
      Stay away from rivers, streams and flooded roads.
      Call 110 if anyone is in danger.
  corrected: "Corrected: {title}"
  closure_postponed:
    title: "The shut-off is postponed: {area}"
    lead: "The water will not be shut off as announced. We will announce the new time."
    advice: "You do not need to do anything now."
