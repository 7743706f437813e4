package dev.mallard.node.index.entries;

import dev.mallard.chain.OutboxEntry;
import java.util.List;

/** Verified consecutive entries, with the bundle number and epoch under which to index them. */
record Recovered(long sequence, long epoch, List<OutboxEntry> entries) {}
