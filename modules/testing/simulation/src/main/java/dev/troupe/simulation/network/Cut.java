package dev.troupe.simulation.network;

import java.util.List;

/** A handle on one or more cut links, so that overlapping faults can be undone independently. */
public final class Cut {

  private final List<Link> links;

  Cut(List<Link> links) {
    this.links = List.copyOf(links);
  }

  /** Undoes this cut. A link that another cut also covers stays cut. Further calls do nothing. */
  public void heal() {
    links.forEach(link -> link.heal(this));
  }
}
