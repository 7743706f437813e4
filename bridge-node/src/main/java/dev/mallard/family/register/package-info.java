/**
 * The family interface for registering tokens and their rate limits, and the steps that all
 * families share.
 */
@NullMarked
package dev.mallard.family.register;

import org.jspecify.annotations.NullMarked;
