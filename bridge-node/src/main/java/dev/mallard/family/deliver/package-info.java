/** The family interface for delivering messages from a user's account. */
@NullMarked
package dev.mallard.family.deliver;

import org.jspecify.annotations.NullMarked;
