package dev.troupe.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Reads Surefire's reports. */
final class TestResults {

  /** A method that ran several times has the last of its outcomes in this order. */
  enum Outcome {
    SKIPPED,
    PASSED,
    FAILED
  }

  private TestResults() {}

  /** Returns the outcome of each test in the reports below a folder. */
  static SortedMap<TestName, Outcome> read(Path folder) throws IOException {
    var outcomes = new TreeMap<TestName, Outcome>();
    try (var files = Files.walk(folder)) {
      for (Path report : files.filter(TestResults::isReport).toList()) {
        NodeList cases = parse(report).getElementsByTagName("testcase");
        for (int i = 0; i < cases.getLength(); i++) {
          var test = (Element) cases.item(i);
          outcomes.merge(
              name(test), outcome(test), BinaryOperator.maxBy(Comparator.<Outcome>naturalOrder()));
        }
      }
    }
    return outcomes;
  }

  private static boolean isReport(Path file) {
    return file.getFileName().toString().matches("TEST-.*\\.xml");
  }

  private static Element parse(Path report) throws IOException {
    try {
      var parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
      return parser.parse(report.toFile()).getDocumentElement();
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException("Surefire's report %s cannot be read: %s".formatted(report, e), e);
    }
  }

  /** Surefire appends the types of the parameters, and the number of the invocation. */
  private static TestName name(Element test) {
    return new TestName(
        test.getAttribute("classname"), test.getAttribute("name").replaceFirst("(?s)[(\\[].*", ""));
  }

  private static Outcome outcome(Element test) {
    if (has(test, "failure") || has(test, "error")) {
      return Outcome.FAILED;
    }
    return has(test, "skipped") ? Outcome.SKIPPED : Outcome.PASSED;
  }

  private static boolean has(Element test, String child) {
    return test.getElementsByTagName(child).getLength() > 0;
  }
}
