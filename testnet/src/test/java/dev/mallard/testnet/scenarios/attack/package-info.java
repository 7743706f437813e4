@NullMarked
package dev.mallard.testnet.scenarios.attack;

import org.jspecify.annotations.NullMarked;
