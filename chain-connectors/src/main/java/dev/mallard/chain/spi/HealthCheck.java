package dev.mallard.chain.spi;

/**
 * The result of a health check or a live check.
 *
 * @param remedy what the operator should do; empty when ok
 */
public record HealthCheck(String component, boolean ok, String detail, String remedy) {}
