package dev.mallard.testnet.upgrade;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Rewrites a test class for a release that has the same types in other packages. */
final class Relocation {
  private static final Pattern TYPE = Pattern.compile("dev/mallard[a-z0-9/]*(/[A-Z]\\w*)");
  private static final char UTF8_TAG = 1;

  private final List<String> released = new ArrayList<>();

  Relocation(List<String> jars) throws IOException {
    for (String jar : jars) {
      try (JarFile file = new JarFile(jar)) {
        file.stream().map(JarEntry::getName).forEach(released::add);
      }
    }
  }

  /** Writes a class and its nested classes to a class path folder. */
  void write(Class<?> type, Path folder) throws IOException {
    for (Class<?> member : type.getNestMembers()) {
      String name = member.getName().replace('.', '/') + ".class";
      Path file = folder.resolve(name);
      Files.createDirectories(file.getParent());
      try (var in = type.getClassLoader().getResourceAsStream(name)) {
        Files.write(file, relocate(in.readAllBytes()));
      }
    }
  }

  /**
   * Replaces the type names in a class file's constant pool. A name may change its length, because
   * nothing in a class file depends on a constant's byte offset.
   */
  private byte[] relocate(byte[] classFile) {
    String bytes = new String(classFile, ISO_8859_1);
    for (PoolEntry entry : ClassFile.of().parse(classFile).constantPool()) {
      if (entry instanceof Utf8Entry constant) {
        String text = constant.stringValue();
        String moved = TYPE.matcher(text).replaceAll(this::releasedName);
        bytes = bytes.replace(encoded(text), encoded(moved));
      }
    }
    return bytes.getBytes(ISO_8859_1);
  }

  private String releasedName(MatchResult type) {
    List<String> namesakes =
        released.stream().filter(name -> name.endsWith(type.group(1) + ".class")).toList();
    return namesakes.size() == 1 ? namesakes.getFirst().replace(".class", "") : type.group();
  }

  private static String encoded(String ascii) {
    char[] header = {UTF8_TAG, (char) (ascii.length() >> 8), (char) (ascii.length() & 0xff)};
    return new String(header) + ascii;
  }
}
