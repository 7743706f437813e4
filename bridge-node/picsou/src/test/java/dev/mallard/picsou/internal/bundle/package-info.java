@NullMarked
package dev.mallard.picsou.internal.bundle;

import org.jspecify.annotations.NullMarked;
