package dev.mallard.family.connect;

/**
 * The result of one comparison.
 *
 * @param part the stream, contracts or files that were compared
 * @param remedy the action that resolves the finding; empty if the severity is {@code OK}
 */
public record Finding(Severity severity, String part, String detail, String remedy) {}
