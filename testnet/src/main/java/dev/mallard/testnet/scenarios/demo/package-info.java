/**
 * The demo: a script of transfers and faults, the evidence that it collects, and the checks that
 * decide its exit code. Delivery, order and token supply are checked against the chains' own blocks
 * and logs, so that a faulty bridge node cannot make those checks pass.
 */
@NullMarked
package dev.mallard.testnet.scenarios.demo;

import org.jspecify.annotations.NullMarked;
