/** The files that an operator prepares for a node: its folder, and the chain file of a ledger. */
@NullMarked
package dev.mallard.cli.setup;

import org.jspecify.annotations.NullMarked;
