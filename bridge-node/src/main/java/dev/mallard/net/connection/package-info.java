/** Opens, accepts and authenticates peer connections, and moves frames over them. */
@NullMarked
package dev.mallard.net.connection;

import org.jspecify.annotations.NullMarked;
