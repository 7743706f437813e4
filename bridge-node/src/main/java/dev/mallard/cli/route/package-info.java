/** The commands of a token route's issuer and of a gas pool's sponsor. */
@NullMarked
package dev.mallard.cli.route;

import org.jspecify.annotations.NullMarked;
