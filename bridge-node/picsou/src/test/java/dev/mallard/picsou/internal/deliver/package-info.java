@NullMarked
package dev.mallard.picsou.internal.deliver;

import org.jspecify.annotations.NullMarked;
