/**
 * Checks of the properties that every run of the fault campaign (a simulation of nodes under random
 * faults) must satisfy: safety, recovery after faults, progress during faults, accurate health
 * reports, and bounded cost.
 *
 * <p>Each check compares the nodes with the true state of the model chains and with the fault
 * schedule. It can therefore require that a node reports a real fault, and also that it reports no
 * fault without a cause.
 */
@NullMarked
package dev.mallard.testnet.campaign.check;

import org.jspecify.annotations.NullMarked;
