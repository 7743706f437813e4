package dev.mallard.testnet.sim.trace.view;

/** One line of a timeline; lines of the same time keep the order in which they were added. */
record Line(long at, String who, String what) {}
