@NullMarked
package dev.mallard.picsou.internal.buffer;

import org.jspecify.annotations.NullMarked;
