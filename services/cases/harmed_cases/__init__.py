"""The cases that earlier versions of the included case types handled wrongly."""
