package io.ottla.broker.node.datafolder;

import static io.ottla.broker.node.datafolder.SmallCluster.get;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.ScramMechanism;

/**
 * For tests of stored clusters: three nodes with two data folders each, an authorizer, and a listener with SCRAM. Their
 * voters are fixed, so that the folders open at any address. Nothing expires while they run.
 */
final class SampleNodes implements AutoCloseable {
    static final List<Integer> IDS = List.of(1, 2, 3);
    static final String SESSION_MS = "1800000";

    private static final String NEVER = Integer.toString(Integer.MAX_VALUE);
    private static final String SCRAM_MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule required";

    private final Map<Integer, Ottla> running = new ConcurrentHashMap<>();
    private final List<Integer> controllerPorts = FreePorts.pick(IDS.size());
    private final Path folder;
    private final String host;
    private Map<String, String> more = Map.of();

    SampleNodes(Path folder, String host) {
        this.folder = folder;
        this.host = host;
    }

    /** Starts all nodes together, with {@code more} settings. */
    void start(Map<String, String> more) throws InterruptedException, ExecutionException {
        this.more = more;
        forAll(this::start);
    }

    /** Starts a node that was stopped. */
    void start(int id) {
        Settings.Builder settings = settings(id);
        more.forEach(settings::set);
        running.put(id, Ottla.start(settings.build()));
    }

    void stop(int id) {
        running.remove(id).close();
    }

    private Settings.Builder settings(int id) {
        String voters =
                IDS.stream().map(voter -> voter + "@" + controller(voter)).collect(Collectors.joining(","));
        return SmallCluster.settings()
                .newClusterId("c2FtcGxlLWNsdXN0ZXItMQ")
                .set("node.id", Integer.toString(id))
                .set("log.dirs", folder.resolve(id + "a") + "," + folder.resolve(id + "b"))
                .set(
                        "listeners",
                        "PLAINTEXT://%s:0,SASL_PLAINTEXT://%s:0,CONTROLLER://%s".formatted(host, host, controller(id)))
                .set("controller.quorum.voters", voters)
                .set("sasl.enabled.mechanisms", "SCRAM-SHA-256,SCRAM-SHA-512")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:ANONYMOUS")
                .set("default.replication.factor", "3")
                .set("min.insync.replicas", "2")
                .set("group.consumer.session.timeout.ms", SESSION_MS)
                .set("group.consumer.max.session.timeout.ms", SESSION_MS)
                .set("transaction.abort.timed.out.transaction.cleanup.interval.ms", NEVER);
    }

    private String controller(int id) {
        return host + ":" + controllerPorts.get(id - 1);
    }

    /** An address without logins, where clients have all rights. */
    String address() {
        return running.get(Collections.min(running.keySet()))
                .endpoints()
                .getFirst()
                .toString();
    }

    Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", address()));
    }

    /** Waits until all replicas of all topics are in sync. The timeout of the test ends the wait. */
    void awaitAllInSync() {
        try (Admin admin = admin()) {
            Set<String> topics = get(
                    admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
            Await.until(() -> get(admin.describeTopics(topics).allTopicNames()).values().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .allMatch(partition ->
                            partition.isr().size() == partition.replicas().size()));
        }
    }

    Admin adminOf(String user, String password, ScramMechanism mechanism) {
        return Admin.create(Map.of(
                "bootstrap.servers", running.get(1).endpoints().getLast().toString(),
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", mechanism.mechanismName(),
                "sasl.jaas.config", "%s username=%s password=%s;".formatted(SCRAM_MODULE, user, password)));
    }

    @Override
    public void close() {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            running.values().forEach(node -> threads.execute(node::close));
        }
    }

    private static void forAll(IntConsumer step) throws InterruptedException, ExecutionException {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            CompletionService<Integer> steps = new ExecutorCompletionService<>(threads);
            List<Future<Integer>> all = IDS.stream()
                    .map(id -> steps.submit(() -> step.accept(id), id))
                    .toList();
            try {
                for (int i = 0; i < all.size(); i++) {
                    steps.take().get();
                }
            } finally {
                // If nodes cannot start, the last one would wait for them for ever.
                threads.shutdownNow();
            }
        }
    }
}
