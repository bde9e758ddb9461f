package dev.troupe.reports.messages;

import dev.troupe.reports.messages.Flight.Fate;

/** A {@link Flight} with the coordinates at which it is drawn. */
record Arrow(Flight flight, double x1, double y1, double x2, double y2) {

  double x(double y) {
    return y1 == y2 ? x1 : x1 + (x2 - x1) * (y - y1) / (y2 - y1);
  }

  /** Returns the priority of its label: lost and late messages first, then merged arrows. */
  int urgency() {
    return switch (flight.fate()) {
      case LOST -> 3;
      case LATE -> 2;
      case ARRIVED -> flight.count() > 1 ? 1 : 0;
    };
  }

  /** Returns whether it ends in a cross instead of an arrowhead. */
  boolean isLost() {
    return flight.fate() == Fate.LOST;
  }
}
