package io.ottla.broker.cli.manage;

import io.ottla.broker.bin.undelete.Fate;
import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.listing.TopicListing;
import io.ottla.broker.provision.loss.Emptying;
import io.ottla.broker.provision.loss.RecordLoss;
import io.ottla.broker.provision.offset.TopicLogs;
import io.ottla.broker.provision.plan.ClusterTopics;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/** Deletes all records of topics. All topics of a command are checked before the first is emptied. */
public record TopicEmptyings(CommandClient client, Outcome outcome) {
    private static final String ACTION = "empty-topic";

    public void empty(List<String> names) throws IOException {
        List<Emptying> emptyings = new ArrayList<>();
        for (var topic : TopicListing.named(client, names)) {
            if (topic.isInternal() || ClusterTopics.holdsState(topic.name())) {
                outcome.problem("the topic " + topic.name()
                        + " holds state of the cluster itself, so this command does not empty it");
            } else {
                emptyings.add(Emptying.upToNow(topic.name(), TopicLogs.of(client, topic)));
            }
        }
        List<String> losing = new ArrayList<>();
        for (Emptying emptying : emptyings) {
            RecordLoss loss = emptying.loss(client);
            outcome.note(loss.text("Emptying the topic " + emptying.topic(), ZoneId.systemDefault()));
            if (!loss.isNone()) {
                outcome.harm("the topic " + emptying.topic() + " loses its records");
                losing.add(emptying.topic());
            }
        }
        if (!outcome.isSuccess()) {
            return;
        }
        for (Emptying emptying : emptyings) {
            if (!outcome.isDryRun()) {
                emptying.make();
            }
            String verb = outcome.isDryRun() ? "Would empty" : "Emptied";
            outcome.done(ACTION, emptying.topic(), verb + " the topic " + emptying.topic());
        }
        if (!outcome.isDryRun()) {
            UndeleteHint.of(client, Fate.Cause.EMPTYING, losing).addTo(outcome);
        }
    }
}
