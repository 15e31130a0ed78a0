package io.ottla.broker.cli.guard;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.listing.TopicListing;
import io.ottla.broker.cli.manage.Outcome;
import io.ottla.broker.cli.manage.TopicChanges;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Topics.NewTopic;
import io.ottla.broker.provision.plan.BriefRetention;
import io.ottla.broker.text.option.KafkaOptions;
import io.ottla.broker.text.option.TopicChoice;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** Guards {@code ottla topics --create}, {@code --alter} and {@code --delete}. */
final class TopicGuard implements Guard {
    @Override
    public void check(KafkaOptions options, Cluster cluster, Outcome outcome) throws IOException {
        if (!options.has("topic")) {
            return;
        }
        if (options.has("create")) {
            checkCreation(options, cluster, outcome);
            return;
        }
        try (CommandClient client = cluster.connect()) {
            Pattern chosen =
                    Pattern.compile(TopicChoice.regex(options.value("topic").orElseThrow()));
            List<MetadataResponseTopic> topics = new TopicListing(client)
                    .find(topic -> chosen.matcher(topic.name()).matches()
                            && !(topic.isInternal() && options.has("exclude-internal")));
            TopicChanges changes = new TopicChanges(client, ClientClock.REAL, outcome);
            if (options.has("delete")) {
                changes.checkDeletion(topics);
            } else if (options.has("alter") && !topics.isEmpty()) {
                changes.checkHarms(topics, number(options, "partitions"));
            }
        }
    }

    private static void checkCreation(KafkaOptions options, Cluster cluster, Outcome outcome) throws IOException {
        Map<String, String> settings = ConfigGuard.pairs(options.all("config"));
        BriefRetention.harms(settings).forEach(outcome::harm);
        if (!options.has("if-not-exists")) {
            return;
        }
        Optional<String[]> placed = options.value("replica-assignment").map(text -> text.split(",", -1));
        NewTopic topic = new NewTopic(
                options.value("topic").orElseThrow(),
                number(options, "partitions")
                        .orElse(placed.map(all -> all.length).orElse(CreateTopics.DEFAULT)),
                number(options, "replication-factor")
                        .orElse(placed.map(all -> all[0].split(":", -1).length).orElse(CreateTopics.DEFAULT)),
                settings);
        try (CommandClient client = cluster.connect()) {
            new TopicChanges(client, ClientClock.REAL, outcome).checkExisting(List.of(topic));
        }
    }

    private static OptionalInt number(KafkaOptions options, String name) {
        return options.value(name).stream().mapToInt(Integer::parseInt).findFirst();
    }
}
