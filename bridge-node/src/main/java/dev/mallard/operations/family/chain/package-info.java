/** Chain files, and amounts of the native token. */
@NullMarked
package dev.mallard.operations.family.chain;

import org.jspecify.annotations.NullMarked;
