"""Runs the applications together in the emulator, `algorand-python-testing`, which runs only one at a time."""
