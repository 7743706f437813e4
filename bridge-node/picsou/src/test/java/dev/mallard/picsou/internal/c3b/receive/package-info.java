@NullMarked
package dev.mallard.picsou.internal.c3b.receive;

import org.jspecify.annotations.NullMarked;
