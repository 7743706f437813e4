/** Follows a message across nodes of any release, on top of the generated client. */
@NullMarked
package dev.mallard.rest.follow;

import org.jspecify.annotations.NullMarked;
