/** The demos in which a watcher stops a forgery. */
@NullMarked
package dev.mallard.testnet.demo.forgery;

import org.jspecify.annotations.NullMarked;
