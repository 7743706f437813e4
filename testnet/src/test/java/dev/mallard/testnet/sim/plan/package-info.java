@NullMarked
package dev.mallard.testnet.sim.plan;

import org.jspecify.annotations.NullMarked;
