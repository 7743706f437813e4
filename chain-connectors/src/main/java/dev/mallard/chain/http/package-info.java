/** The HTTP client code with which connectors of all chain families reach their chain nodes. */
@NullMarked
package dev.mallard.chain.http;

import org.jspecify.annotations.NullMarked;
