"""Every route, asked by everybody who might, over an object of one firm at one utility."""
