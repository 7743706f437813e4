@NullMarked
package dev.mallard.picsou.internal.wire;

import org.jspecify.annotations.NullMarked;
