package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.BrokerHeartbeat;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.decide.Reach;
import io.ottla.controller.decide.RegisterBroker;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.raft.Scenario;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;

/** The client that creates topics in a {@link ControllerSimulation}. */
final class SimulatedAdmin {
    private static final int BROKER = 100;

    private final Random random;
    private final PublishedImages published;
    private int lastTopic;

    SimulatedAdmin(Random random, PublishedImages published) {
        this.random = random;
        this.published = published;
    }

    /**
     * Asks a node to create a topic. The first calls register and unfence a broker instead. Only the active controller
     * accepts.
     */
    void createTopic(SimulatedController node) {
        if (!node.isUp()) {
            return;
        }
        ClusterImage image = node.loop().image();
        BrokerRegistration broker = image.nodes().broker(BROKER);
        if (broker == null) {
            node.loop().submit(registration(), new Ignored<>());
        } else if (broker.fenced()) {
            long offset = image.applied().offset();
            node.loop()
                    .submit(
                            new BrokerHeartbeat(
                                    BROKER,
                                    broker.epoch(),
                                    offset,
                                    false,
                                    false,
                                    List.of(),
                                    Optional.of(List.of()),
                                    Reach.UNTOLD),
                            new Ignored<>());
        } else {
            lastTopic++;
            String topic = "topic-" + lastTopic;
            node.loop().submit(Harness.topic(topic, 1 + random.nextInt(3)), new Answer(node, topic));
        }
    }

    private static RegisterBroker registration() {
        return new RegisterBroker(
                BROKER,
                "a-cluster",
                new Uuid(BROKER, 1),
                List.of(new ListenerEndpoint("PLAINTEXT", "localhost", 9092, (short) 0)),
                FeaturePolicy.CURRENT.supported(),
                Optional.empty(),
                List.of(new Uuid(BROKER, 2)),
                OptionalLong.empty());
    }

    private static final class Ignored<R> implements CommandReply<R> {
        @Override
        public void done(R reply) {
            // The simulation sees the result in the image.
        }

        @Override
        public void refused(ApiError error) {
            // The simulation repeats the command.
        }
    }

    private final class Answer implements CommandReply<List<CreateTopics.Outcome>> {
        private final SimulatedController node;
        private final String topic;

        Answer(SimulatedController node, String topic) {
            this.node = node;
            this.topic = topic;
        }

        @Override
        public void done(List<CreateTopics.Outcome> reply) {
            assertThat(reply).singleElement().isInstanceOf(CreateTopics.Created.class);
            published.acknowledged(topic, node.loop().image());
        }

        @Override
        public void refused(ApiError error) {
            assertThat(error.code()).as(error.message()).isEqualTo(ErrorCode.NOT_CONTROLLER);
            if (error.equals(ControllerLoop.DEPOSED)) {
                published.happened(Scenario.A_LEADER_DECIDES_AFTER_IT_WAS_REPLACED);
            }
        }
    }
}
