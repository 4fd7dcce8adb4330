refusal:
  FeedCursorExpired: The feed cannot continue from this cursor.
refusal_detail:
  FeedCursorExpired: Changes may be missing. Take a new cursor from “latest”, read the cases again, and continue from there.
