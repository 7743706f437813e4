package dev.mallard.testnet.sim.trace.view;

/** Draws the two-row legend of a diagram's arrows, symbols and shaded areas. */
final class Legend {
  private static final double FIRST_ROW = 80;
  private static final double SECOND_ROW = 104;
  private static final double TEXT = 5.7;

  private final Svg svg;
  private double x = 20;
  private double y = FIRST_ROW;

  Legend(Svg svg) {
    this.svg = svg;
  }

  void draw() {
    stroke("first ab", "bundle a to b");
    stroke("first ba", "bundle b to a");
    stroke("again", "resent");
    stroke("copy ab", "local copy");
    stroke("lie", "false or unasked bundle");
    mark("lost", "", "lost");
    mark("certified", "class=\"ab\"", "certificate on disk");
    mark("held", "class=\"fab\"", "held");
    mark("quack", "class=\"fab\"", "quack");
    mark("executed", "class=\"fab\"", "executed, up to");
    mark("kept", "", "bundle withheld");
    mark("tick", "", "misbehaviour");
    x = 20;
    y = SECOND_ROW;
    svg.rect(x + 8, y - 11, 7, 14, "rx=\"1.5\" class=\"fab\"");
    label("final block with a bundle");
    mark("refused", "", "delivery refused");
    svg.path("M" + (x + 20) + " " + (y - 4) + "q-6 -6 -12 0m0 -5v5h5", "class=\"bad\"");
    label("blocks replaced");
    shade(Style.DOWN, "process down");
    shade(Style.CUT, "cut off");
    shade(Style.SLOW, "slow links");
    shade(Style.RPC, "chain RPC faulty");
    shade(Style.DISK, "disk full");
    shade(Style.HALT, "chain halted");
  }

  private void stroke(String cssClass, String caption) {
    svg.line(x, y - 4, x + 24, y - 4, "class=\"" + cssClass + "\"");
    label(caption);
  }

  private void mark(String symbol, String attributes, String caption) {
    svg.use(symbol, x + 14, y - 4, attributes);
    label(caption);
  }

  private void shade(String attributes, String caption) {
    svg.rect(x, y - 11, 24, 14, attributes);
    label(caption);
  }

  private void label(String caption) {
    svg.text(x + 30, y, "style=\"font-size:11px\"", caption);
    x += 44 + TEXT * caption.length();
  }
}
