@NullMarked
package dev.mallard.picsou.internal.c3b;

import org.jspecify.annotations.NullMarked;
