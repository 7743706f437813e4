/** The signed statements with which a node tells its peers its identity and its network address. */
@NullMarked
package dev.mallard.picsou.internal.wire.identity;

import org.jspecify.annotations.NullMarked;
