"""Pure incident rules: state transitions and limits on SMS to reporters."""
