package dev.mallard.testnet.sim.trace.view;

/** One line of a timeline. Lines with the same time keep the order in which they were added. */
record Line(long at, String actor, String text) {}
