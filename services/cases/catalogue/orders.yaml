# Kinds of work that firms order from the utility's crews. Each utility can override the rules in the operator portal.
#
# `lead`: an order must be placed before `cutoff` on the nth working day before the requested day. The default, 10:00
# three working days before, is a large municipality's rule (its example: Tuesday for Friday).
#
# `change`: the same limit for rescheduling or cancelling.
#
# `asks`: the questions on the order form: `permit` (building permit), `fee` (connection fee), `affected` (who loses
# water).
shut_off:
  label: {nb: Stenge vann, nn: Stengje vatn, en: Shut off water}
  help:
    nb: Vi stenger ventilene på den offentlige ledningen. De som mister vannet, må få vite det på forhånd.
    nn: Vi stengjer ventilane på den offentlege leidningen. Dei som mistar vatnet, må få vite det på førehand.
    en: We close the valves of the public pipe. Those who lose their water must know beforehand.
  asks: [affected]
  lead: {working_days: 3, cutoff: "10:00"}
  change: {working_days: 1, cutoff: "12:00"}
  windows: &morning [{from: "08:00", to: "10:00"}, {from: "10:00", to: "12:00"}, {from: "12:00", to: "14:30"}]
turn_on:
  label: {nb: Sette på vann, nn: Setje på vatn, en: Turn on water}
  help:
    nb: Vi åpner ventilene igjen når arbeidet er ferdig.
    nn: Vi opnar ventilane att når arbeidet er ferdig.
    en: We open the valves again when the work is done.
  asks: []
  lead: {working_days: 1, cutoff: "12:00"}
  change: {working_days: 1, cutoff: "14:00"}
  windows: *morning
tapping:
  label: {nb: Anboring, nn: Anboring, en: Tapping}
  help:
    nb: Vi borer hull i vannledningen under trykk. Grøften skal være åpen og sikret når vi kommer.
    nn: Vi borar hol i vassleidningen under trykk. Grøfta skal vere open og sikra når vi kjem.
    en: We drill into the water main under pressure. The trench must be open and secured when we come.
  asks: [permit, fee]
  lead: {working_days: 3, cutoff: "10:00"}
  change: {working_days: 1, cutoff: "12:00"}
  windows: *morning
connection:
  label: {nb: Tilknytning til offentlig ledning, nn: Tilknyting til offentleg leidning, en: Connection to the public pipe}
  help:
    nb: Vi kobler til, eller er til stede mens dere gjør det. Grøften skal være åpen og sikret.
    nn: Vi koplar til, eller er til stades medan de gjer det. Grøfta skal vere open og sikra.
    en: We connect, or are present while you do. The trench must be open and secured.
  asks: [permit, fee, affected]
  lead: {working_days: 3, cutoff: "10:00"}
  change: {working_days: 1, cutoff: "12:00"}
  windows: *morning
inspection:
  label: {nb: Befaring av åpen grøft, nn: Synfaring av open grøft, en: Inspection of the open trench}
  help:
    nb: Vi ser på ledningene før grøften fylles igjen.
    nn: Vi ser på leidningane før grøfta blir fylt att.
    en: We look at the pipes before the trench is filled in.
  asks: []
  lead: {working_days: 2, cutoff: "12:00"}
  change: {working_days: 1, cutoff: "14:00"}
  windows: *morning
meter:
  label: {nb: Vannmåler, nn: Vassmålar, en: Water meter}
  help:
    nb: Vi leverer ut, kontrollerer eller plomberer måleren.
    nn: Vi leverer ut, kontrollerer eller plomberer målaren.
    en: We hand out, check or seal the meter.
  asks: []
  lead: {working_days: 2, cutoff: "12:00"}
  change: {working_days: 1, cutoff: "14:00"}
  windows: *morning
flushing:
  label: {nb: Spyling, nn: Spyling, en: Flushing}
  help:
    nb: Vi spyler ledningen gjennom brannventil eller kum.
    nn: Vi spyler leidningen gjennom brannventil eller kum.
    en: We flush the pipe through a hydrant or manhole.
  asks: []
  lead: {working_days: 3, cutoff: "10:00"}
  change: {working_days: 1, cutoff: "12:00"}
  windows: *morning
