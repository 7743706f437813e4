@NullMarked
package dev.mallard.picsou.internal.certify;

import org.jspecify.annotations.NullMarked;
