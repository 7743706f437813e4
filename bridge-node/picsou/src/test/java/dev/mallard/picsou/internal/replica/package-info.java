@NullMarked
package dev.mallard.picsou.internal.replica;

import org.jspecify.annotations.NullMarked;
