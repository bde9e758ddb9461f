package dev.troupe.cli.catalog;

import dev.troupe.cli.catalog.Catalog.Row;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(name = "patterns", description = "Lists the catalog of patterns and their main classes.")
public final class PatternsCommand implements Runnable {

  @Spec CommandSpec spec;

  @Override
  public void run() {
    var out = spec.commandLine().getOut();
    List<Row> rows = Catalog.rows();
    String chapter = "";
    for (Row row : rows) {
      if (!row.chapter().equals(chapter)) {
        chapter = row.chapter();
        out.println(chapter);
      }
      out.printf(
          "  %s %-42s %s%n",
          row.isThere() ? "✓" : "·", row.pattern(), row.isThere() ? row.main() : "to come");
    }
    out.printf(
        "%n%d of %d are implemented (✓). Each is described in its package-info.java under"
            + " modules/.%n",
        rows.stream().filter(Row::isThere).count(), rows.size());
    out.flush();
  }
}
