order_notice:
  radius: How far from the property will the water be off?
  radius_help: An estimate is enough. We check the area before we alert the neighbours.
  metres: "{metres} metres"
  within: "Up to {metres} metres from the property"
  draft: The public notice is not published
  published: The public notice is published
  unpublished: Shut-offs not yet announced
  awaits_time: The notice is updated when you confirm the time.
  none: The shut-off has no public notice yet. The draft is ready a few seconds after the time is confirmed.
  review: This draft was made from an order. Check the area and the time. Once published, the notice follows the order automatically.
  follows: The notice is updated when the order is moved, cancelled or carried out.
  order: View the order
  move_tells_firms: "The shut-off is published, so a new time is published at once. The firm and the others who got the notice are told."
  move_tells:
    one: "The shut-off is published, so a new time is published at once. The firm, one subscriber in the area and the others who got the notice are told."
    other: "The shut-off is published, so a new time is published at once. The firm, {count} subscribers in the area and the others who got the notice are told."
