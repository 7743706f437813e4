@NullMarked
package dev.mallard.testnet.sim.time;

import org.jspecify.annotations.NullMarked;
