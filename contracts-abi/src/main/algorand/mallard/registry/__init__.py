"""The StakeRegistry application, where validators bond ALGO."""
