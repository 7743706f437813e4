package dev.mallard.testnet.scenarios.demo.evidence;

/**
 * The state of one bridge node at the end of the demo.
 *
 * @param isValidator whether the node is in its chain's current validator set; false for the still
 *     running node of a validator that has left
 * @param ready whether {@code /health/ready} returned 200
 * @param unreadyReason the reason why the node is not ready; empty if it is ready
 * @param killed whether the script killed the node
 * @param caughtUp whether the node was killed and then caught up with the other nodes
 * @param rssMiB the resident memory; −1 if the operating system does not report it
 * @param cpuSeconds the CPU time since the node's latest start; −1 if the operating system does not
 *     report it
 */
public record NodeEvidence(
    String name,
    String restUrl,
    boolean isValidator,
    boolean ready,
    String unreadyReason,
    boolean killed,
    boolean caughtUp,
    long rssMiB,
    double cpuSeconds) {}
