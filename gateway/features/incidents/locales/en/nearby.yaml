digging:
  title: Work nearby
  away: '{what}, {metres} m away'
  more: '{count} more nearby'
  trench:
    started: Digging in progress
    planned: Digging is planned now
  water_off: The water is off
  shut_off: Shut-off today
  order: Shut-off {number}
  none: The portal knows of no digging or shut-off within {metres} m. Others may still be digging there.
  unavailable: Nearby work cannot be fetched now. Paging and the rest of this page work. Reload the page shortly.
  no_position: The place was not found on the map, so we do not know whether anyone is digging there.
  no_contact: The case gives no phone number.
  surveys: Surveyed in the last two years
  surveys_help: These pipes may be missing from the pipe map.
  unchecked: Not checked
