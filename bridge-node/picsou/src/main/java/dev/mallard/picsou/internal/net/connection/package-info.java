/** Opens, accepts and authenticates peer connections, and moves frames over them. */
@NullMarked
package dev.mallard.picsou.internal.net.connection;

import org.jspecify.annotations.NullMarked;
