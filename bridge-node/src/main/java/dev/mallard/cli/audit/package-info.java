/** {@code mallard audit}, which checks that a bridge's escrows back its wrapped tokens. */
@NullMarked
package dev.mallard.cli.audit;

import org.jspecify.annotations.NullMarked;
