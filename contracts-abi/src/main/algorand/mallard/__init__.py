"""The Algorand applications of Mallard, in Algorand Python."""
