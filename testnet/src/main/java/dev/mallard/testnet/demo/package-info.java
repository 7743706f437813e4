/**
 * The demo: a script of transfers and faults, the evidence that it collects, and the checks that
 * decide its exit code.
 */
@NullMarked
package dev.mallard.testnet.demo;

import org.jspecify.annotations.NullMarked;
