@NullMarked
package dev.mallard.testnet.scenarios.demo;

import org.jspecify.annotations.NullMarked;
