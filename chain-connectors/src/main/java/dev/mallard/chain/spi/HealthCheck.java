package dev.mallard.chain.spi;

/**
 * The result of a node's health check, or of a check in {@code mallard check --live}.
 *
 * @param remedy advice for the operator; empty if the check passed
 */
public record HealthCheck(String component, boolean ok, String detail, String remedy) {}
