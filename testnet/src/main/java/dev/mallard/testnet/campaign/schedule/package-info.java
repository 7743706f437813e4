/**
 * Fault schedules for the fault campaign, and their generation from a seed.
 *
 * <p>A schedule fixes the chains, the traffic and every fault before the run starts. The checks can
 * therefore look up which faults were active at any time, and a failing schedule can be shrunk by
 * removing faults.
 */
@NullMarked
package dev.mallard.testnet.campaign.schedule;

import org.jspecify.annotations.NullMarked;
