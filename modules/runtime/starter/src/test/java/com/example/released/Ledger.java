package com.example.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What the world outside the shop has seen. It is archived with the data, so it spans both builds.
 */
final class Ledger {

  private static final String FILE = "ledger.tsv";

  /** A call of a step or a job, with its idempotency key, or a reply that a client got. */
  record Entry(String name, String value) {}

  private final List<Entry> entries = new ArrayList<>();

  void add(String name, Object value) {
    entries.add(new Entry(name, value.toString()));
  }

  List<Entry> entries() {
    return List.copyOf(entries);
  }

  List<String> valuesOf(String name) {
    return entries.stream().filter(it -> it.name().equals(name)).map(Entry::value).toList();
  }

  void save(Path folder) throws IOException {
    Files.write(
        folder.resolve(FILE), entries.stream().map(it -> it.name() + "\t" + it.value()).toList());
  }

  void load(Path folder) throws IOException {
    for (String line : Files.readAllLines(folder.resolve(FILE))) {
      String[] fields = line.split("\t", 2);
      add(fields[0], fields[1]);
    }
  }
}
