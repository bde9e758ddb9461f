package dev.troupe.demos.shop;

import com.typesafe.config.Config;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.node.Roles;
import dev.troupe.node.Roles.Starter;
import dev.troupe.node.orders.Payments;
import dev.troupe.node.orders.PaymentsSettings;
import dev.troupe.node.orders.report.PaymentsReport;
import dev.troupe.transactions.cqrs.CqrsSettings;
import java.util.Optional;
import java.util.function.BiFunction;
import javax.sql.DataSource;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The role {@code payments}: the service that charges cards, and a view of its payments.
 *
 * @param report creates the actor that maintains the view, in a database if one is configured
 */
public record PaymentsRole(
    ShopRoles shop,
    BiFunction<NodeContext, Optional<DataSource>, Behavior<PaymentsReport.Command>> report)
    implements Roles.Role {

  @Override
  public Starter prepare(NodeId id, Config config) {
    var settings = PaymentsSettings.from(config);
    var service = shop.service(id, config, () -> new Payments(settings));
    var database = PaymentsReport.database(config);
    CqrsSettings.from(config);
    return (node, spawner) -> {
      service.start(node, spawner);
      spawner.spawn(report.apply(node, database), "payments-by-day");
    };
  }
}
