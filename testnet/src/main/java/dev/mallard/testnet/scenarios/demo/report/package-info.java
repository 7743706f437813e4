/** Prints a demo's report as text or JSON. */
@NullMarked
package dev.mallard.testnet.scenarios.demo.report;

import org.jspecify.annotations.NullMarked;
