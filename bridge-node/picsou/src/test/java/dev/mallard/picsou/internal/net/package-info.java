@NullMarked
package dev.mallard.picsou.internal.net;

import org.jspecify.annotations.NullMarked;
