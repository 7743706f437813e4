/** The demos in which a watcher stops a forgery. */
@NullMarked
package dev.mallard.testnet.scenarios.demo.forgery;

import org.jspecify.annotations.NullMarked;
