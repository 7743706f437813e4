/** Checks and plans an administrator's changes to the roles and tokens of connected chains. */
@NullMarked
package dev.mallard.operations.flow.admin;

import org.jspecify.annotations.NullMarked;
