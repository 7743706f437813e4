@NullMarked
package dev.mallard.testnet.scenarios.epochs;

import org.jspecify.annotations.NullMarked;
