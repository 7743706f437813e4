@NullMarked
package dev.mallard.picsou.internal.c3b.schedule;

import org.jspecify.annotations.NullMarked;
