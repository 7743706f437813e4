package dev.mallard.testnet.sim.trace.view;

import java.util.Locale;

/** Builds an SVG document as text. Coordinates are rounded to one decimal. */
public final class Svg {
  private final StringBuilder out = new StringBuilder();
  private final StringBuilder top = new StringBuilder();

  /** Writes the opening tag. An image without a fixed size fills the width of its page. */
  public Svg begin(double width, double height, boolean isFixedSize, String label) {
    String tag =
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %1$.0f %2$.0f\""
            + (isFixedSize ? " width=\"%1$.0f\" height=\"%2$.0f\"" : "")
            + " role=\"img\" aria-label=\"%3$s\">";
    return raw(String.format(Locale.ROOT, tag, width, height, escape(label)));
  }

  /** Appends markup without escaping it. */
  public Svg raw(String markup) {
    out.append(markup).append('\n');
    return this;
  }

  public void rect(double x, double y, double width, double height, String attributes) {
    out.append("<rect x=\"").append(number(x)).append("\" y=\"").append(number(y));
    out.append("\" width=\"").append(number(Math.max(0, width)));
    out.append("\" height=\"").append(number(height)).append("\" ");
    out.append(attributes).append("/>\n");
  }

  public void line(double x1, double y1, double x2, double y2, String attributes) {
    path("M" + point(x1, y1) + "L" + point(x2, y2), attributes);
  }

  /** Appends a path element with the given SVG path data. */
  public void path(String data, String attributes) {
    out.append("<path d=\"").append(data).append("\" ").append(attributes).append("/>\n");
  }

  /** Appends a text element whose baseline is anchored at the given point. */
  public void text(double x, double y, String attributes, String text) {
    text(out, x, y, attributes, text);
  }

  /** Adds a text element on top of all other elements, so that lines do not strike through it. */
  void topText(double x, double y, String attributes, String text) {
    text(top, x, y, attributes, text);
  }

  private static void text(StringBuilder to, double x, double y, String attributes, String text) {
    to.append("<text x=\"").append(number(x)).append("\" y=\"").append(number(y)).append("\" ");
    to.append(attributes).append('>').append(escape(text)).append("</text>\n");
  }

  /** Closes the document and returns its markup. */
  public String end() {
    return out.append(top).append("</svg>\n").toString();
  }

  void use(String symbol, double x, double y, String attributes) {
    out.append("<use href=\"#").append(symbol).append("\" x=\"").append(number(x));
    out.append("\" y=\"").append(number(y)).append("\" ").append(attributes).append("/>\n");
  }

  /** Opens a group, with a tooltip unless {@code title} is empty. */
  void open(String title) {
    out.append("<g >");
    if (!title.isEmpty()) {
      out.append("<title>").append(escape(title)).append("</title>");
    }
    out.append('\n');
  }

  void close() {
    out.append("</g>\n");
  }

  static String point(double x, double y) {
    return number(x) + " " + number(y);
  }

  private static String number(double value) {
    String text = String.format(Locale.ROOT, "%.1f", value);
    return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
  }

  /** Escapes text for use in XML content or in a double-quoted attribute. */
  public static String escape(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }
}
