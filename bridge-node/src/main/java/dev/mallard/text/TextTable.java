package dev.mallard.text;

import dev.mallard.chain.Printable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A plain-text table in which each column is as wide as its widest cell, and numeric columns are
 * right-aligned.
 */
public final class TextTable {
  private static final String GAP = "  ";

  private final List<String> titles;
  private final List<List<String>> rows = new ArrayList<>();

  /** Creates an empty table with the given column titles. */
  public TextTable(List<String> titles) {
    this.titles = List.copyOf(titles);
  }

  /** Adds a row, which must have one cell for each column. */
  public TextTable row(List<String> cells) {
    if (cells.size() != titles.size()) {
      throw new IllegalArgumentException(
          cells.size() + " cells below " + titles.size() + " titles");
    }
    rows.add(List.copyOf(cells));
    return this;
  }

  /**
   * Adds a row of the objects' string forms, with control characters replaced by question marks.
   */
  public TextTable row(Object... cells) {
    return row(Arrays.stream(cells).map(cell -> Printable.of(cell.toString())).toList());
  }

  /** Returns the formatted title line and rows, without trailing spaces. */
  public List<String> lines() {
    int[] widths = new int[titles.size()];
    boolean[] numeric = new boolean[titles.size()];
    for (int column = 0; column < titles.size(); column++) {
      widths[column] = titles.get(column).length();
      numeric[column] = !rows.isEmpty();
      for (List<String> row : rows) {
        widths[column] = Math.max(widths[column], row.get(column).length());
        numeric[column] &= isNumber(row.get(column));
      }
    }
    List<String> lines = new ArrayList<>();
    lines.add(line(titles, widths, numeric));
    rows.forEach(row -> lines.add(line(row, widths, numeric)));
    return lines;
  }

  private static boolean isNumber(String cell) {
    return cell.isEmpty()
        || "-".equals(cell)
        || cell.matches("[+<-]?[0-9][0-9.,]*( ?[%A-Za-z]{1,4}| [A-Z][A-Za-z0-9.]{4,10})?");
  }

  private static String line(List<String> cells, int[] widths, boolean[] numeric) {
    StringBuilder line = new StringBuilder();
    for (int column = 0; column < cells.size(); column++) {
      String cell = cells.get(column);
      String blanks = " ".repeat(widths[column] - cell.length());
      line.append(column == 0 ? "" : GAP);
      line.append(numeric[column] ? blanks + cell : cell + blanks);
    }
    return line.toString().stripTrailing();
  }

  /** Returns the formatted table, with a newline after every line. */
  @Override
  public String toString() {
    return String.join("\n", lines()) + "\n";
  }
}
