/**
 * TLS 1.3 for peer connections: the node's certificate, the choice of implementation, and
 * explanations of failures.
 */
@NullMarked
package dev.mallard.picsou.internal.net.tls;

import org.jspecify.annotations.NullMarked;
