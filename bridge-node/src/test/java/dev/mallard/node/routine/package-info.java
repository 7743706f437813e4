/** Tests of the transactions that a node sends by itself: payout releases and price votes. */
@NullMarked
package dev.mallard.node.routine;

import org.jspecify.annotations.NullMarked;
