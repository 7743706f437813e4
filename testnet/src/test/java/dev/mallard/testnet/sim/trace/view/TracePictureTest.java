package dev.mallard.testnet.sim.trace.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Stake;
import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.plan.Fault;
import dev.mallard.testnet.sim.plan.SimPlan;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

@Tag("system")
@Tag("compute")
class TracePictureTest {
  private static final Simulation.Result RUN = Runs.traced(Runs.plan());

  @Test
  void drawsLanesArrowsMarksAndShades() throws Exception {
    Document picture = parse(TracePicture.of(RUN, Window.ALL));
    List<String> texts = all(picture, "text").map(Element::getTextContent).toList();
    for (int node = 0; node < RUN.plan().nodes(); node++) {
      assertTrue(texts.contains(RUN.plan().nameOf(node)));
    }
    assertTrue(
        texts.containsAll(List.of("chain a", "chain b", "Byz", "down", "cut off", "faults over")),
        texts::toString);
    assertTrue(texts.contains("all guarantees held"));
    for (String mark : List.of("certified", "held", "quack", "executed", "lost", "kept", "tick")) {
      assertTrue(marks(picture, mark) > 1, mark + " is drawn, not only explained");
    }
    for (String arrow : List.of("first ab", "first ba", "again", "copy ab", "copy ba")) {
      assertTrue(paths(picture, arrow) > 1, arrow);
    }
  }

  @Test
  void aThirdChainIsNotDrawnOverTheSecond() throws Exception {
    SimPlan plan =
        Runs.plan()
            .with(draft ->
                draft.sides.add(
                    new SimPlan.Side(
                        SimPlan.newTable(3, List.of(Stake.of(1)), FaultModel::bft),
                        draft.sides.getFirst().chain())));
    Document picture = parse(TracePicture.of(Runs.traced(plan), Window.ALL));
    List<String> texts = all(picture, "text").map(Element::getTextContent).toList();
    assertTrue(texts.contains("b0"), texts::toString);
    assertFalse(texts.contains("c0"), texts::toString);
  }

  @Test
  void thePictureInTheDocsIsUpToDate() throws Exception {
    String inDocs = Files.readString(Path.of("..", "docs", "simulation.svg"));
    assertTrue(
        inDocs.equals(TracePicture.of(RUN, Window.ALL)),
        "regenerate it: ./mallard sim --plan testnet/src/test/resources/sim/picture.json --svg"
            + " docs/simulation.svg");
  }

  @Test
  void aTimeWindowShowsOnlyItsOwnEvents() throws Exception {
    Document all = parse(TracePicture.of(RUN, Window.ALL));
    Document part = parse(TracePicture.of(RUN, new Window(1_000, 3_000)));
    assertTrue(marks(part, "held") > 1);
    assertTrue(marks(part, "held") < marks(all, "held"));
    assertEquals(0, texts(part).filter("faults over"::equals).count());
    assertThrows(IllegalArgumentException.class, () -> new Window(2_000, 2_000));
  }

  @Test
  void allSeedsCanBeDrawn() throws Exception {
    for (long seed = 1; seed <= 15; seed++) {
      Simulation.Result run = Runs.traced(Simulation.run(seed).plan());
      Document picture = parse(TracePicture.of(run, Window.ALL));
      double width = Double.parseDouble(picture.getDocumentElement().getAttribute("width"));
      assertTrue(width >= 1_000 && width < 6_000, "width " + width + " of seed " + seed);
    }
  }

  @Test
  void everyKindOfFaultHasItsShade() throws Exception {
    Simulation.Result run =
        Runs.traced(
            Runs.plan(
                "{\"fault\": \"Crash\"",
                """
                {"fault": "DiskFull", "node": 0, "from": 1000, "to": 2500},
                {"fault": "Rpc", "node": 2, "kind": "STALE", "from": 1000, "to": 2500},
                {"fault": "ChainHalt", "side": 1, "from": 1000, "to": 2500},
                {"fault": "SlowLinks", "node": 4, "extraMillis": 100, "from": 1000, "to": 2500},
                {"fault": "Partition", "group": [6], "isOneWay": true, "from": 1000, "to": 2500},
                {"fault": "Crash"\
                """));
    assertEquals(
        7, run.plan().faults().stream().filter(fault -> fault.to() != Fault.FOREVER).count());
    List<String> titles =
        all(parse(TracePicture.of(run, Window.ALL)), "title").map(Element::getTextContent).toList();
    for (String label :
        Set.of("disk full", "RPC stale", "no blocks", "slow +100 ms", "cut off one way")) {
      assertTrue(titles.contains(label + ", 1.000 to 2.500 s"), () -> label + " in " + titles);
    }
  }

  @Test
  void textIsEscaped() {
    assertEquals("a &lt;b&gt; &amp; &quot;c&quot;", Svg.escape("a <b> & \"c\""));
  }

  private static Document parse(String svg) throws Exception {
    DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
    return factory
        .newDocumentBuilder()
        .parse(new ByteArrayInputStream(svg.getBytes(StandardCharsets.UTF_8)));
  }

  private static Stream<Element> all(Document picture, String tag) {
    NodeList nodes = picture.getElementsByTagName(tag);
    return Stream.iterate(0, i -> i < nodes.getLength(), i -> i + 1)
        .map(i -> (Element) nodes.item(i));
  }

  private static Stream<String> texts(Document picture) {
    return all(picture, "text").map(Element::getTextContent);
  }

  private static long marks(Document picture, String symbol) {
    return all(picture, "use").filter(e -> e.getAttribute("href").equals("#" + symbol)).count();
  }

  private static long paths(Document picture, String cssClass) {
    return all(picture, "path").filter(e -> e.getAttribute("class").equals(cssClass)).count();
  }
}
