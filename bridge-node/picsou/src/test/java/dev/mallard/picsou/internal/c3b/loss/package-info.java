@NullMarked
package dev.mallard.picsou.internal.c3b.loss;

import org.jspecify.annotations.NullMarked;
