package dev.mallard.chain.http.internal;

import io.vertx.core.Vertx;
import io.vertx.core.VertxBuilder;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;

/** Configures every Vert.x instance of the process. */
public final class VertxSetup {
  private VertxSetup() {}

  /**
   * Returns a builder with the given options and no file cache. The cache would need a writable
   * temporary folder, which a container with a read-only root lacks.
   */
  public static VertxBuilder builder(VertxOptions options) {
    FileSystemOptions noCache =
        new FileSystemOptions().setClassPathResolvingEnabled(false).setFileCachingEnabled(false);
    return Vertx.builder().with(options.setFileSystemOptions(noCache));
  }
}
