/** The values that all chain families share: chain files, amounts and transaction plans. */
@NullMarked
package dev.mallard.family.chain;

import org.jspecify.annotations.NullMarked;
