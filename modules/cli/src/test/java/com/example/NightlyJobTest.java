package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the applications of the first release's manual, which must keep working. */
class NightlyJobTest {

  @TempDir Path data;

  @Tag("slow")
  @Test
  void oneOfThreeNodesLeads() throws Exception {
    try (var nodes = new ThreeNodes(data, () -> new NightlyJob().create())) {
      assertThat(nodes.next("leads: true")).startsWith("node-");
    }
  }

  @Tag("slow")
  @Test
  void whenANodeIsGoneTheJobGoesOnElsewhereWithAHigherToken() throws Exception {
    try (var nodes = new ThreeNodes(data, OnOneNode::create)) {
      String[] first = nodes.next("works").split(" ");
      nodes.stop(first[0]);
      String[] second = nodes.next("works").split(" ");
      assertThat(second[0]).isNotEqualTo(first[0]);
      assertThat(Long.parseLong(second[4])).isGreaterThan(Long.parseLong(first[4]));
    }
  }
}
