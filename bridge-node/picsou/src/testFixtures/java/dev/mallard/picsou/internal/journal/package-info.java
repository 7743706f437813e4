/** Test classes that the tests of the library and of the node share. */
@NullMarked
package dev.mallard.picsou.internal.journal;

import org.jspecify.annotations.NullMarked;
