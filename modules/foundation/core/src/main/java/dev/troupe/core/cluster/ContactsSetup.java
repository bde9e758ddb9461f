package dev.troupe.core.cluster;

import java.util.List;
import org.apache.pekko.actor.setup.Setup;
import org.apiguardian.api.API;

/**
 * The addresses of the nodes that form the cluster, for {@code troupe node} and for the nodes of a
 * scenario. These hide their seed nodes from Pekko, whose own attempts to join are expensive for
 * the members, and whose first seed node may form a cluster alone on a busy machine.
 */
@API(status = API.Status.INTERNAL)
public final class ContactsSetup extends Setup {
  final List<String> addresses;
  final boolean isApplication;

  /**
   * Creates the setup.
   *
   * @param isApplication whether the watchdog checks that members come up, as in any application
   */
  public ContactsSetup(List<String> addresses, boolean isApplication) {
    this.addresses = List.copyOf(addresses);
    this.isApplication = isApplication;
  }
}
