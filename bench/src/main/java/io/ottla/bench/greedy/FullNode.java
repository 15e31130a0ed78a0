package io.ottla.bench.greedy;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ReferenceJvm;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.Uuid;

/** A single node with its default heap, logins and ACLs, and with state of all kinds up to its budget. */
final class FullNode implements AutoCloseable {
    static final String GREEDY = "greedy";
    static final String NEIGHBOUR = "neighbour";

    /** The partitions of the first topic. All other topics have one. */
    static final int LARGE_TOPIC_PARTITIONS = 9_000;

    static final int TOPICS = 3_000;

    private static final String USERS = "org.apache.kafka.common.security.plain.PlainLoginModule required"
            + " user_greedy=\"greedy\" user_neighbour=\"neighbour\";";

    private final Target target;
    private final InetSocketAddress forUsers;
    private Uuid largeTopicId;

    FullNode(TargetKind kind, Path folder) {
        TargetSettings single = TargetSettings.in(folder).withOpenController();
        this.forUsers = new InetSocketAddress(single.host(), FreePorts.pick(1).getFirst());
        String offered = "PLAINTEXT://" + single.host() + ":" + single.port() + ",USERS://" + bootstrapOfUsers();
        this.target = kind.create(single.with(ReferenceJvm.STOCK)
                .with("listeners", offered + ",CONTROLLER://" + single.controllerAddress())
                .with("advertised.listeners", offered)
                .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,USERS:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
                .with("sasl.enabled.mechanisms", "PLAIN")
                .with("listener.name.users.plain.sasl.jaas.config", USERS)
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS")
                .with("auto.create.topics.enable", "false")
                .with("offsets.topic.num.partitions", "50")
                .with("share.coordinator.state.topic.replication.factor", "1")
                .with("share.coordinator.state.topic.min.isr", "1")
                .with("group.consumer.max.session.timeout.ms", "3600000")
                .with("group.consumer.session.timeout.ms", "3600000"));
    }

    static String topic(int index) {
        return "topic-" + index;
    }

    static String group(int index) {
        return "group-" + index;
    }

    static String transactionalId(int index) {
        return "transactional-" + index;
    }

    /**
     * Starts and fills the node.
     *
     * @param groupsMax ends the filling on Kafka, which has no budget
     * @return the number of groups
     */
    int start(int groupsMax) throws IOException, ExecutionException, InterruptedException {
        target.start();
        try (Filling filling = new Filling(target)) {
            largeTopicId = filling.addMetadata();
            filling.addProducers();
            filling.addTransactionalIds();
            filling.addLargeGroups();
            return filling.addGroupsUntilRefused(groupsMax);
        }
    }

    Target target() {
        return target;
    }

    Uuid largeTopicId() {
        return largeTopicId;
    }

    String bootstrapOfUsers() {
        return forUsers.getHostString() + ":" + forUsers.getPort();
    }

    RawClient connectGreedy() throws IOException {
        return new RawClient(forUsers).logIn(GREEDY);
    }

    @Override
    public void close() {
        target.kill();
        target.close();
    }
}
