package dev.mallard.operations.family.model.stream;

import dev.mallard.chain.model.StreamPosition;
import dev.mallard.stake.StreamId;
import java.nio.file.Path;
import java.time.Instant;

/**
 * A watcher's proof that an Inbox has accepted entries which the source did not send. It stays in
 * force until the Inbox has been rewound, or an operator dismisses it. The source may have sent the
 * entries since, and a reorg may have removed their delivery.
 *
 * @param accepted a position of the Inbox that the source refuted
 * @param block a block of the destination in which the Inbox had that position
 * @param file the evidence file
 */
public record StandingProof(
    StreamId stream, StreamPosition accepted, long block, Instant provenAt, Path file) {}
