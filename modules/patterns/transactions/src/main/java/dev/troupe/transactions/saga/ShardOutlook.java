package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.calendar.Outlook;
import org.apache.pekko.actor.typed.ActorRef;

/** The outlook of a {@link ShardSurvey}, as nodes of version 0.5 ask for it. */
record ShardOutlook(int shards, Outlook outlook) implements Wire {

  record Request(int partition, ActorRef<ShardOutlook> replyTo) implements ShardReports.Request {}
}
