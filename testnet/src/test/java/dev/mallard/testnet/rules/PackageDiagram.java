package dev.mallard.testnet.rules;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A package diagram, parsed from the Mermaid flowchart that has the comment {@code %% packages}. A
 * node's id is its package below {@code dev.mallard}, with underscores for dots. A node includes
 * its sub-packages unless they are drawn too.
 */
record PackageDiagram(Set<String> packages, List<Arrow> arrows) {
  private static final String ROOT = "dev.mallard.";

  record Arrow(String from, String to) {}

  static PackageDiagram parse(String page) {
    int start = page.indexOf("%% packages");
    Set<String> packages = new TreeSet<>();
    List<Arrow> arrows = new ArrayList<>();
    for (String line : page.substring(start, page.indexOf("```", start)).lines().toList()) {
      if (line.isBlank() || line.strip().matches("%%.*|subgraph .*|end")) {
        continue;
      }
      List<String> before = List.of();
      for (String group : line.split("-->", -1)) {
        List<String> names = Arrays.stream(group.split("&")).map(PackageDiagram::name).toList();
        packages.addAll(names);
        before.forEach(from -> names.forEach(to -> arrows.add(new Arrow(from, to))));
        before = names;
      }
    }
    return new PackageDiagram(packages, arrows);
  }

  /**
   * Returns the package name for a Mermaid node written as {@code a_b} or {@code a_b[a.b]}. If the
   * label in brackets does not match the id, it stays in the result, so that the node is reported
   * as an unknown package.
   */
  private static String name(String node) {
    String text = node.strip().replace('_', '.');
    return text.replaceFirst("^(.+)\\[\\1]$", "$1");
  }

  /**
   * Returns a message for each top-level package that the diagram omits, and for each drawn package
   * or arrow that the code does not have. Dependencies without an arrow are allowed.
   */
  List<String> errors(JavaClasses code) {
    Set<String> errors = new TreeSet<>();
    Set<String> found = new HashSet<>();
    Set<Arrow> dependencies = new HashSet<>();
    for (JavaClass type : code) {
      String top = type.getPackageName().substring(ROOT.length()).replaceFirst("\\..*", "");
      Optional<String> from = nodeOf(type);
      if (from.isEmpty()) {
        errors.add(top + " is missing");
        continue;
      }
      found.add(from.get());
      type.getDirectDependenciesFromSelf().stream()
          .flatMap(dependency -> nodeOf(dependency.getTargetClass()).stream())
          .forEach(to -> dependencies.add(new Arrow(from.get(), to)));
    }
    packages.stream()
        .filter(name -> !found.contains(name))
        .forEach(name -> errors.add("no package " + name));
    arrows.stream()
        .filter(arrow -> !dependencies.contains(arrow))
        .forEach(arrow -> errors.add(arrow.from() + " does not depend on " + arrow.to()));
    return List.copyOf(errors);
  }

  private Optional<String> nodeOf(JavaClass type) {
    return packages.stream()
        .filter(name -> (type.getPackageName() + ".").startsWith(ROOT + name + "."))
        .max(Comparator.comparingInt(String::length));
  }
}
