package dev.mallard.testnet.sim.plan;

/**
 * The traffic that clients send on each chain.
 *
 * @param transfers the number of transfers from each chain to each other chain
 * @param gapMillis the mean interval between transfers
 * @param paddingBytesMax the maximum size of the padding in a transfer's payload
 * @param failPermille the share of transfers whose recipient reverts, in thousandths
 * @param deadlinePermille the share of transfers with a short deadline, in thousandths
 * @param probes the number of further transfers that follow on each stream once the faults have
 *     ended, to check that the streams still deliver in time
 */
public record TrafficPlan(
    int transfers,
    int gapMillis,
    int paddingBytesMax,
    int failPermille,
    int deadlinePermille,
    int probes) {}
