@NullMarked
package dev.mallard.picsou.internal.c3b.quack;

import org.jspecify.annotations.NullMarked;
