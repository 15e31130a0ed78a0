package io.ottla.bench.growth;

import io.ottla.bench.greedy.Frame;
import io.ottla.bench.greedy.RawClient;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.compat.process.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/** Gives a node its state. Each number is that of the usual size. */
record Stock(Site site, Target node) {
    /** The topics {@code topic-N}, with one partition. */
    static final int TOPICS = 100;

    /** The partitions of the topic {@code wide}, and the members of the group {@code busy}, which reads it. */
    static final int WIDE = 50;

    /** The records of the topic {@code long}. */
    static final int RECORDS = 5_000;

    /** The groups {@code group-N}. One in twenty has a member. */
    static final int GROUPS = 500;

    /** The users {@code user-N}. Each has a password, a quota and an ACL, and stands for three further ACLs. */
    static final int USERS = 125;

    /** The subjects {@code topic-N-value}, and the versions of {@code long-value}. */
    static final int SCHEMAS = 10;

    /** The topics that a case creates, changes or copies, and the groups that read them. */
    static final int BATCH = 20;

    private static final int TRANSACTIONAL_IDS = 100;
    private static final int PORTION = 250;

    void fill() throws IOException, InterruptedException {
        // The cases run as this user. It is no super user, so each of its requests is checked against the ACLs.
        grant(List.of(
                Requests.grant("ANONYMOUS", ResourceType.CLUSTER, "kafka-cluster", "*"),
                Requests.grant("ANONYMOUS", ResourceType.TOPIC, "*", "*"),
                Requests.grant("ANONYMOUS", ResourceType.GROUP, "*", "*")));
        create(each(TOPICS, index -> Requests.topic("topic-" + index, 1, "retention.ms=86400000")));
        create(List.of(Requests.topic("long", 1)));
        addWide("wide");
        long nowMs = System.currentTimeMillis();
        send(9, each(RECORDS / 100, index -> Requests.produce("long", 0, 100, nowMs)));
        send(9, each(TOPICS, index -> Requests.produce("topic-" + index, 0, 1, nowMs)));
        send(8, each(GROUPS, index -> Requests.commit("group-" + index, "topic-" + index / 5, 1)));
        send(1, each(GROUPS / 20, index -> Requests.join("group-" + index * 20, "member", "topic-" + index * 4)));
        send(1, each(WIDE, index -> Requests.join("busy", "member-" + index, "wide")));
        findCoordinator(1);
        send(
                4,
                each(
                        TRANSACTIONAL_IDS,
                        index -> new InitProducerIdRequestData()
                                .setTransactionalId("transaction-" + index)
                                .setTransactionTimeoutMs(60_000)));
        addUsers();
        for (int index = 0; index < site.scaled(SCHEMAS); index++) {
            register("topic-" + index + "-value", schema("Topic" + index, "field"));
            register("long-value", schema("Long", "field" + index));
        }
    }

    /** All users may use the topics {@code topic-N} from their own ranges. The user {@code many} has many ACLs. */
    private void addUsers() throws IOException, InterruptedException {
        grant(each(USERS, index -> Requests.grant("user-" + index, ResourceType.TOPIC, "topic-", range(10, index))));
        grant(each(
                USERS,
                index -> Requests.grant("*", ResourceType.TOPIC, "topic-", range(11, index))
                        .setPermissionType(
                                (index % 2 == 0 ? AclPermissionType.ALLOW : AclPermissionType.DENY).code())));
        grant(each(USERS, index -> Requests.grant("many", ResourceType.TOPIC, "team" + index + "-", "*")));
        grant(each(USERS, index -> Requests.grant("many", ResourceType.GROUP, "group-" + index, range(12, index))));
        for (var users : portions(each(USERS, index -> Requests.user("user-" + index)))) {
            send(0, List.of(new AlterUserScramCredentialsRequestData().setUpsertions(users)));
        }
        for (var quotas : portions(each(USERS, index -> Requests.quota("user-" + index)))) {
            send(1, List.of(new AlterClientQuotasRequestData().setEntries(quotas)));
        }
    }

    private static String range(int network, int index) {
        return network + "." + index / 256 + "." + index % 256 + ".0/24";
    }

    /** Returns a schema of Avro. All its fields have defaults, so any such schema may follow any other. */
    static String schema(String name, String fields) {
        List<String> declared = fields.lines()
                .map(field -> "{\"name\":\"" + field + "\",\"type\":\"int\",\"default\":0}")
                .toList();
        return "{\"type\":\"record\",\"name\":\"" + name + "\",\"fields\":" + declared + "}";
    }

    private void register(String subject, String schema) throws IOException, InterruptedException {
        Http.post(
                site.registry() + "/subjects/" + subject + "/versions",
                new JsonObject().put("schema", schema).toString());
    }

    /** Adds a topic with many partitions, and a group of the same name that has an offset in each. Returns the name. */
    String addWide(String name) throws IOException, InterruptedException {
        create(List.of(Requests.topic(name, site.scaled(WIDE))));
        send(9, each(WIDE, index -> Requests.produce(name, index, 10, System.currentTimeMillis())));
        findCoordinator(0);
        send(8, List.of(Requests.commit(name, name, site.scaled(WIDE))));
        return name;
    }

    /** Adds the topics {@code NAME-N} with records, each with a group of the same name. Returns the NAME. */
    String addBatch(String... settings) throws IOException, InterruptedException {
        String name = site.newName();
        create(each(BATCH, index -> Requests.topic(name + "-" + index, 1, settings)));
        writeToBatch(name, System.currentTimeMillis() - 10_000);
        findCoordinator(0);
        send(8, each(BATCH, index -> Requests.commit(name + "-" + index, name + "-" + index, 1)));
        return name;
    }

    void writeToBatch(String name, long timeMs) throws IOException, InterruptedException {
        send(9, each(BATCH, index -> Requests.produce(name + "-" + index, 0, 10, timeMs)));
    }

    void create(List<CreateTopicsRequestData.CreatableTopic> topics) throws IOException, InterruptedException {
        for (var portion : portions(topics)) {
            var request = new CreateTopicsRequestData().setTimeoutMs(Requests.TIMEOUT_MS);
            request.topics().addAll(portion);
            send(7, List.of(request));
        }
    }

    void grant(List<CreateAclsRequestData.AclCreation> acls) throws IOException, InterruptedException {
        for (var portion : portions(acls)) {
            send(3, List.of(new CreateAclsRequestData().setCreations(portion)));
        }
    }

    private void findCoordinator(int keyType) throws IOException, InterruptedException {
        var request = new FindCoordinatorRequestData().setKeyType((byte) keyType);
        send(4, List.of(request.setCoordinatorKeys(List.of("any"))));
    }

    <T> List<T> each(int usual, IntFunction<T> element) {
        return IntStream.range(0, site.scaled(usual)).mapToObj(element).toList();
    }

    private static <T> List<List<T>> portions(List<T> all) {
        return all.stream().gather(Gatherers.windowFixed(PORTION)).toList();
    }

    /** Repeats the requests whose leader or coordinator is not ready. */
    void send(int version, List<? extends ApiMessage> requests) throws IOException, InterruptedException {
        long endMs = System.currentTimeMillis() + Requests.TIMEOUT_MS;
        var address =
                new InetSocketAddress(node.settings().host(), node.settings().port());
        try (RawClient client = new RawClient(address)) {
            for (var portion : portions(requests)) {
                List<Frame> left = failed(
                        client,
                        portion.stream().map(each -> Frame.of(each, version)).toList());
                while (!left.isEmpty()) {
                    if (System.currentTimeMillis() > endMs) {
                        throw new IOException(left.getFirst().api() + " fails again and again");
                    }
                    Thread.sleep(50);
                    left = failed(client, left);
                }
            }
        }
    }

    private static List<Frame> failed(RawClient client, List<Frame> frames) throws IOException {
        for (Frame frame : frames) {
            client.send(frame);
        }
        List<Frame> failed = new ArrayList<>();
        for (Frame frame : frames) {
            Set<Errors> errors = client.receive(frame).errorCounts().keySet();
            if (errors.stream().anyMatch(error -> error.exception() instanceof RetriableException)) {
                failed.add(frame);
            } else if (!Set.of(Errors.NONE).containsAll(errors)) {
                throw new IOException(frame.api() + " has failed: " + errors);
            }
        }
        return failed;
    }
}
