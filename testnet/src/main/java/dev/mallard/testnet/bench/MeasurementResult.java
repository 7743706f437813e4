package dev.mallard.testnet.bench;

/**
 * The result of one measurement.
 *
 * @param messagesPerSecond the rate of delivered messages
 * @param cpuMicros the CPU time for each message. It covers all replicas, any Kafka brokers, and
 *     the benchmark's own work of generating and verifying every byte
 * @param wireBytes the bytes sent between the clusters for each byte of payload
 * @param crossings how often a bundle crossed between the clusters, on average; 0 if not counted
 * @param compiling the JIT compiler's elapsed time, as a share of the measurement's
 */
record MeasurementResult(
    double messagesPerSecond,
    double cpuMicros,
    double wireBytes,
    double crossings,
    double compiling) {}
