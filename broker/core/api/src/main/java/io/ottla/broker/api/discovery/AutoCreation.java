package io.ottla.broker.api.discovery;

import io.ottla.broker.coordinator.TopicCreator;
import io.ottla.broker.data.partition.InternalTopics;
import io.ottla.broker.security.audit.Actor;
import io.ottla.broker.security.audit.FirstUseLines;
import io.ottla.controller.CommandReply;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.CreateTopics.NewTopic;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Creates missing topics that a client has asked for. The client is answered when the topics exist. With Kafka, the
 * client has to ask again.
 */
public final class AutoCreation {
    private final TopicCreator creator;
    private final Defaults defaults;
    private final Map<String, Supplier<NewTopic>> planned;
    private final List<Reservation> reservations;

    /**
     * The layout of a topic that is created on first use (KIP-1211). Each value comes from this broker's settings if they
     * have the key. Otherwise it is {@link CreateTopics#DEFAULT}, and the active controller's settings decide. For topics
     * that are created in any other way, only the controller's settings count.
     */
    public record Defaults(int partitions, short replicationFactor) {
        public static Defaults of(BrokerConfigs broker) {
            return new Defaults(
                    valueOf("num.partitions", broker), (short) valueOf("default.replication.factor", broker));
        }

        private static int valueOf(String key, BrokerConfigs broker) {
            return broker.given().containsKey(key) ? (Integer) broker.get(key) : CreateTopics.DEFAULT;
        }
    }

    /** Names of topics that the brokers themselves will create. */
    public interface Reservation {
        Set<String> among(Collection<String> names);
    }

    /**
     * @param planned the topics that have settings of their own, by their names
     * @param reservations the names of mirrors, and of declared topics that the broker has yet to create
     */
    public AutoCreation(
            TopicCreator creator,
            Defaults defaults,
            Map<String, Supplier<NewTopic>> planned,
            List<Reservation> reservations) {
        this.reservations = reservations;
        this.creator = creator;
        this.defaults = defaults;
        this.planned = planned;
    }

    /**
     * Creates the topics. Internal topics and reserved names are skipped without an error: the brokers create them.
     *
     * @param done gets the errors by topic name, maybe on another thread. It is an error if a topic already exists
     */
    public void create(Collection<String> names, Actor actor, Consumer<Map<String, ApiError>> done) {
        Set<String> reserved = new HashSet<>();
        reservations.forEach(reservation -> reserved.addAll(reservation.among(names)));
        List<NewTopic> topics = names.stream()
                .filter(name -> !InternalTopics.contains(name) && !reserved.contains(name))
                .map(name -> planned.containsKey(name) ? planned.get(name).get() : unplanned(name))
                .map(this::withDefaults)
                .toList();
        if (topics.isEmpty()) {
            done.accept(Map.of());
            return;
        }
        creator.create(new CreateTopics(topics, false, actor.client()), new CommandReply<>() {
            @Override
            public void done(List<CreateTopics.Outcome> outcomes) {
                new FirstUseLines(actor).write(topics, outcomes);
                Map<String, ApiError> errors = new HashMap<>();
                for (CreateTopics.Outcome outcome : outcomes) {
                    if (outcome instanceof CreateTopics.Failed failed) {
                        errors.put(failed.name(), failed.error());
                    }
                }
                done.accept(errors);
            }

            @Override
            public void refused(ApiError error) {
                Map<String, ApiError> errors = new HashMap<>();
                topics.forEach(topic -> errors.put(topic.name(), error));
                done.accept(errors);
            }
        });
    }

    private static NewTopic unplanned(String name) {
        return new NewTopic(name, CreateTopics.DEFAULT, (short) CreateTopics.DEFAULT, List.of(), Map.of());
    }

    private NewTopic withDefaults(NewTopic topic) {
        return new NewTopic(
                topic.name(),
                topic.partitions() == CreateTopics.DEFAULT ? defaults.partitions() : topic.partitions(),
                topic.replicationFactor() == CreateTopics.DEFAULT
                        ? defaults.replicationFactor()
                        : topic.replicationFactor(),
                topic.assignments(),
                topic.configs());
    }
}
