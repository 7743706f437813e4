import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.FieldTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.ConstantValueAttribute;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes a jar that contains only the signatures that japicmp compares, so that it is small enough
 * to commit. Packages named {@code internal} are not part of the API, and are left out.
 */
final class ApiJar {
  private static final LocalDateTime FIXED_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);
  private static final ClassTransform SIGNATURES_ONLY =
      ClassTransform.dropping(element ->
              (element instanceof MethodModel method && !isVisible(method.flags()))
                  || (element instanceof FieldModel field && !isVisible(field.flags())))
          .andThen(
              ClassTransform.transformingMethods(
                  MethodTransform.dropping(CodeModel.class::isInstance)))
          .andThen(
              ClassTransform.transformingFields(
                  FieldTransform.dropping(ConstantValueAttribute.class::isInstance)));

  static void write(List<ClassModel> classes, Path jar) throws IOException {
    ClassFile writer = ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);
    Map<String, ClassModel> byName = new HashMap<>();
    classes.forEach(model -> byName.put(model.thisClass().asInternalName(), model));
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      // The jar is gzipped as a whole later, which gives a smaller file than compressing entries.
      out.setLevel(Deflater.NO_COMPRESSION);
      for (ClassModel model : classes) {
        String name = model.thisClass().asInternalName();
        // Two modules share the package dev.mallard.chain, and each describes it.
        if (name.contains("/internal/")
            || byName.get(name) != model
            || (isVisible(model.flags()) && isNestedInInternalType(name, byName))) {
          continue;
        }
        ZipEntry entry = new ZipEntry(name + ".class");
        entry.setTimeLocal(FIXED_TIME);
        out.putNextEntry(entry);
        out.write(writer.transformClass(model, SIGNATURES_ONLY));
      }
    }
  }

  /**
   * Returns whether a class is nested in a type that is not part of the API. Member types of a
   * package-private interface are marked public, but no user can name them.
   */
  private static boolean isNestedInInternalType(String name, Map<String, ClassModel> byName) {
    for (int end = name.indexOf('$'); end > 0; end = name.indexOf('$', end + 1)) {
      if (!isVisible(byName.get(name.substring(0, end)).flags())) {
        return true;
      }
    }
    return false;
  }

  private static boolean isVisible(AccessFlags flags) {
    return flags.has(AccessFlag.PUBLIC) || flags.has(AccessFlag.PROTECTED);
  }
}
