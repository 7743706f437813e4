/** Deploys the applications for tests, and plays the chains that are connected to them. */
@NullMarked
package dev.mallard.chain.algorand.internal.app;

import org.jspecify.annotations.NullMarked;
