/** Joins the contracts of a token route on several chains. */
@NullMarked
package dev.mallard.operations.flow.route;

import org.jspecify.annotations.NullMarked;
