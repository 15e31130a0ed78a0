package io.ottla.broker.console;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.schema.SchemaSight;
import io.ottla.broker.console.schema.SubjectPages;
import io.ottla.broker.console.share.Copies;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.status.lag.OwnQueues;
import io.ottla.broker.text.json.JsonObject;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The pages of one topic and of one group. They add to the {@link View} what only the brokers can tell. */
final class DetailPages {
    static final int LEADER_TIMEOUT_MS = 2_000;

    private final ClusterClient.Home home;
    private final Findings.Source findings;
    private final OwnQueues queues;
    private final Optional<MirrorLags> mirrors;
    private final Watch watch;
    private final Copies copies;
    private final Copies.Copy copy;
    private final Turns turns;

    DetailPages(ClusterClient.Home home, OwnFacts own, Watch watch, Copies copies, Copies.Copy copy, Turns turns) {
        this.home = home;
        this.findings = own.findings();
        this.queues = own.queues();
        this.mirrors = own.mirrors();
        this.watch = watch;
        this.copies = copies;
        this.copy = copy;
        this.turns = turns;
    }

    byte[] topicPage(String address, String name, Optional<SchemaSight> schemas) throws Exception {
        View view = watch.viewWith(name);
        checkSight(view.snapshot().topics().containsKey(name), client -> Fetches.topic(client, name));
        // A mirror's lag changes while the snapshot stays the same.
        return showsMirror(view, name)
                ? view.pages().get(address, () -> withMirror(topic(view, name, schemas), view, name))
                : Turns.seen(view, address, seen -> topic(seen, name, schemas));
    }

    byte[] groupPage(String address, String name) throws Exception {
        View view = watch.view();
        checkSight(view.snapshot().groups().containsKey(name), client -> Inquiries.checkGroup(client, name));
        if (copy.isCut() && !view.snapshot().groups().containsKey(name)) {
            return turns.asked(address, client -> group(new LoneGroup(client, copies).within(view, name), name));
        }
        return Turns.seen(view, address, seen -> group(seen, name));
    }

    private JsonObject topic(View view, String name, Optional<SchemaSight> schemas) throws IOException, Refusal {
        JsonObject page = turns.alone(() -> Pages.topic(view, name));
        if (schemas.isPresent()) {
            page.putTexts("subjects", new SubjectPages(schemas.get()).ofTopic(name));
        }
        if (!findings.isTiered(name)) {
            return page;
        }
        try (ClusterClient client = new ClusterClient(home, LEADER_TIMEOUT_MS)) {
            return findings.tiers().orElseThrow().addTo(page, view.snapshot(), name, client);
        }
    }

    private boolean showsMirror(View view, String topic) {
        return mirrors.isPresent()
                && view.snapshot().sight().hasCluster()
                && mirrors.get().has(topic);
    }

    private JsonObject withMirror(JsonObject page, View view, String name) throws IOException {
        Map<Integer, Integer> leaders = new HashMap<>();
        for (Snapshot.Partition partition : view.snapshot().topics().get(name).partitions()) {
            if (partition.leader() >= 0 && !view.snapshot().unreachable().containsKey(partition.leader())) {
                leaders.put(partition.index(), partition.leader());
            }
        }
        try (ClusterClient client = new ClusterClient(home, LEADER_TIMEOUT_MS)) {
            Topics.none(client);
            mirrors.orElseThrow().describe(name, leaders, client).ifPresent(json -> page.put("mirror", json));
        }
        return page;
    }

    private JsonObject group(View view, String name) throws IOException, Refusal {
        JsonObject page = Pages.group(view, name);
        Snapshot.Group group = view.snapshot().groups().get(name);
        if (!group.isShare()) {
            return page;
        }
        try (ClusterClient client = new ClusterClient(home, LEADER_TIMEOUT_MS)) {
            JsonObject deliveries = Deliveries.of(view.snapshot(), group, client, queues.read());
            return page.put(
                    "deliveries", Deliveries.withHoldUps(deliveries, group, queues.holdUpsOf(name), this::mayRead));
        }
    }

    /** False also if the broker does not answer: a page then lacks only a key. */
    boolean mayRead(String topic) {
        if (findings.isDiskHanging().getAsBoolean()) {
            return false;
        }
        try (ClusterClient client = new ClusterClient(home, LEADER_TIMEOUT_MS)) {
            return Topics.withRights(client, List.of(topic)).topics().stream().anyMatch(Topics::mayRead);
        } catch (IOException silent) {
            return false;
        }
    }

    @FunctionalInterface
    private interface Check {
        void with(ClusterClient client) throws IOException, Refusal;
    }

    /**
     * Finds out why a user does not see a topic or group. The broker may refuse to tell if it exists.
     *
     * @throws Refusal with Kafka's reason, if the user lacks a right
     */
    private void checkSight(boolean isSeen, Check check) throws IOException, Refusal {
        if (!isSeen && home.visitor().isPresent()) {
            try (ClusterClient client = new ClusterClient(home)) {
                check.with(client);
            }
        }
    }
}
