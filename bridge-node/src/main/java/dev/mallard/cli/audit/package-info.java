/**
 * {@code mallard audit}, which checks that the tokens locked in a bridge back its wrapped tokens.
 */
@NullMarked
package dev.mallard.cli.audit;

import org.jspecify.annotations.NullMarked;
