/** Joins the contracts of a token route on several chains. */
@NullMarked
package dev.mallard.bridge.flow.route;

import org.jspecify.annotations.NullMarked;
