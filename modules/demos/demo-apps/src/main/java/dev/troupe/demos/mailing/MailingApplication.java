package dev.troupe.demos.mailing;

import dev.troupe.node.Application;
import dev.troupe.node.Roles;
import dev.troupe.node.mailing.Mailing;
import java.util.Map;

/** Registers the mailing demo with a node. */
public final class MailingApplication implements Application {

  @Override
  public Map<String, Roles.Role> roles() {
    return Map.of("mailer", new MailerRole(MailerRole::raftMember));
  }

  @Override
  public Map<String, String> groups() {
    return Map.of("mailer", Mailing.GROUP);
  }
}
