package dev.troupe.released;

import java.util.Comparator;

/**
 * Names a test method, with all its parameters and seeds.
 *
 * @param type the binary name of the class that runs it
 * @param method empty for a whole class, such as a suite of Pekko's TCK
 */
record TestName(String type, String method) implements Comparable<TestName> {

  /** Parses {@code a.b.Class#method}, or the same with slashes. */
  static TestName parse(String text) {
    int hash = text.indexOf('#');
    return hash < 0
        ? new TestName(text.replace('/', '.'), "")
        : new TestName(text.substring(0, hash).replace('/', '.'), text.substring(hash + 1));
  }

  /** Returns whether this is that test, or its whole class. */
  boolean includes(TestName test) {
    return type.equals(test.type) && (method.isEmpty() || method.equals(test.method));
  }

  /** Returns the pattern with which Surefire selects this test. */
  String pattern() {
    return toString().replace('.', '/');
  }

  @Override
  public int compareTo(TestName other) {
    return Comparator.comparing(TestName::type)
        .thenComparing(TestName::method)
        .compare(this, other);
  }

  @Override
  public String toString() {
    return method.isEmpty() ? type : type + "#" + method;
  }
}
