/**
 * The commands with which a token holder manages an account, sends transfers, and tracks or
 * completes them.
 */
@NullMarked
package dev.mallard.cli.holder;

import org.jspecify.annotations.NullMarked;
