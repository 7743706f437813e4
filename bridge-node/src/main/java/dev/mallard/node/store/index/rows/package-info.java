/** The write batch of the message index, and the auxiliary rows that order and locate messages. */
@NullMarked
package dev.mallard.node.store.index.rows;

import org.jspecify.annotations.NullMarked;
