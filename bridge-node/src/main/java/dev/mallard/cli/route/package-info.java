/**
 * The commands for token routes, with which an issuer moves its own token between chains, and for
 * gas pools, which sell a destination's native token.
 */
@NullMarked
package dev.mallard.cli.route;

import org.jspecify.annotations.NullMarked;
