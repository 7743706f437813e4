@NullMarked
package dev.mallard.testnet.sim.trace.view;

import org.jspecify.annotations.NullMarked;
