/** Algorand chain files, and clients that read a deployment and send transactions to it. */
@NullMarked
package dev.mallard.operations.algorand.client;

import org.jspecify.annotations.NullMarked;
