import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes the seed corpus of each fuzz target, as its {@code seeds()} method returns it, to a
 * subfolder named after the target. The arguments are the output folder and the class names of the
 * targets.
 */
final class Seeds {
  private Seeds() {}

  public static void main(String[] args) throws Exception {
    for (String target : List.of(args).subList(1, args.length)) {
      Path corpus = Files.createDirectories(Path.of(args[0], target));
      List<?> seeds = (List<?>) Class.forName(target).getMethod("seeds").invoke(null);
      for (int i = 0; i < seeds.size(); i++) {
        Files.write(corpus.resolve("seed-" + i), (byte[]) seeds.get(i));
      }
    }
  }
}
