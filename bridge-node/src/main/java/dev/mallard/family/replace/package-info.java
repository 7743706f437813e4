/** The family interface for replacing a remote validator set after notice. */
@NullMarked
package dev.mallard.family.replace;

import org.jspecify.annotations.NullMarked;
