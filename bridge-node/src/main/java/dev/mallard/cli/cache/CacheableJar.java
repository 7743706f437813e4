package dev.mallard.cli.cache;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Copies a jar whose classes JDK 25 refuses to cache into a form that it accepts. It refuses signed
 * classes (Bouncy Castle) and classes without stack maps (picocli). No instruction changes.
 */
final class CacheableJar {
  private static final Pattern SIGNATURE = Pattern.compile("META-INF/[^/]+\\.(SF|RSA|DSA|EC)");

  /**
   * The prefix of the classes that get stack maps. Other libraries lack them too, but Mallard does
   * not load those when it starts.
   */
  private static final String WITHOUT_STACK_MAPS = "picocli/";

  private CacheableJar() {}

  /**
   * Returns the jar if the JVM can cache it, or else a copy with the same name in the folder.
   *
   * @throws SecurityException if an entry does not match the jar's signature
   */
  static Path of(Path jar, Path folder) throws IOException {
    Path copy = folder.resolve(jar.getFileName());
    Path partial = folder.resolve("jar.tmp");
    try (JarFile source = new JarFile(jar.toFile(), /* verify= */ true)) {
      if (source.stream().noneMatch(entry -> isSignature(entry) || lacksStackMaps(entry))) {
        // Delete a copy left by an earlier jar of this name, because the launcher would use it in
        // place of this jar.
        Files.deleteIfExists(copy);
        return jar;
      }
      write(source, partial);
    }
    // Keep the original's modification time. The cache is valid only while each jar's time is
    // unchanged, and the release archive gives all files the same time.
    Files.setLastModifiedTime(partial, Files.getLastModifiedTime(jar));
    return Files.move(partial, copy, StandardCopyOption.ATOMIC_MOVE);
  }

  private static void write(JarFile source, Path file) throws IOException {
    try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      zip.setLevel(Deflater.BEST_SPEED);
      for (JarEntry entry : Collections.list(source.entries())) {
        if (!isSignature(entry)) {
          ZipEntry copied = new ZipEntry(entry.getName());
          copied.setTime(entry.getTime());
          zip.putNextEntry(copied);
          zip.write(content(source, entry));
        }
      }
    }
  }

  private static byte[] content(JarFile source, JarEntry entry) throws IOException {
    try (InputStream input = source.getInputStream(entry)) {
      if (entry.getName().equals(JarFile.MANIFEST_NAME)) {
        return withoutDigests(new Manifest(input));
      }
      return lacksStackMaps(entry) ? withStackMaps(input.readAllBytes()) : input.readAllBytes();
    }
  }

  private static byte[] withoutDigests(Manifest manifest) throws IOException {
    // Drop the manifest's sections for files, which hold their digests. Keep those for packages,
    // whose names end with a slash.
    manifest.getEntries().keySet().removeIf(name -> !name.endsWith("/"));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    manifest.write(bytes);
    return bytes.toByteArray();
  }

  private static byte[] withStackMaps(byte[] bytes) {
    ClassFile files =
        ClassFile.of(
            ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
            ClassFile.ClassHierarchyResolverOption.of(
                ClassHierarchyResolver.ofResourceParsing(ClassLoader.getSystemClassLoader())));
    ClassModel type = files.parse(bytes);
    if (type.majorVersion() >= ClassFile.JAVA_6_VERSION) {
      return bytes;
    }
    return files.transformClass(
        type,
        ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)
            .andThen(
                ClassTransform.endHandler(
                    builder -> builder.withVersion(ClassFile.JAVA_6_VERSION, 0))));
  }

  private static boolean isSignature(JarEntry entry) {
    return SIGNATURE.matcher(entry.getName()).matches();
  }

  private static boolean lacksStackMaps(JarEntry entry) {
    return entry.getName().startsWith(WITHOUT_STACK_MAPS) && entry.getName().endsWith(".class");
  }
}
