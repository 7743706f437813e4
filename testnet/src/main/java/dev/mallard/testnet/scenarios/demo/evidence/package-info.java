/** The observations of a demo run, and the checks that decide whether it passed. */
@NullMarked
package dev.mallard.testnet.scenarios.demo.evidence;

import org.jspecify.annotations.NullMarked;
