package dev.mallard.operations.flow.send;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Asks a command to write its next transactions unsigned.
 *
 * @param firstRound when they become valid, on a chain whose transactions expire; empty for now
 * @param validRounds for how many further rounds they stay valid
 * @param discarded the name of an earlier file that, as the user asserts, will never execute
 */
public record ExportRequest(
    Path folder, Optional<Long> firstRound, int validRounds, Optional<String> discarded) {}
