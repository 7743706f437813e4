/**
 * The applications' boxes, events, programs and deposits, as values that need no algod. This
 * package is internal and may change in any release.
 */
@NullMarked
package dev.mallard.chain.algorand.internal.contracts.model;

import org.jspecify.annotations.NullMarked;
