/** Chain files, and amounts of the native token. */
@NullMarked
package dev.mallard.bridge.family.chain;

import org.jspecify.annotations.NullMarked;
