package dev.mallard.testnet.bench;

/**
 * The result of one measurement.
 *
 * @param messagesPerSecond the rate of delivered messages
 * @param cpuMicros the CPU time for each message. It covers all replicas, any Kafka brokers, and
 *     the benchmark's own work of generating and verifying every byte
 * @param wireBytes the bytes sent between the clusters for each byte of payload
 */
record MeasurementResult(double messagesPerSecond, double cpuMicros, double wireBytes) {}
