package io.ottla.broker.mirror.keep;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.broker.mirror.report.KeeperReport;
import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.broker.mirror.source.SourceCalls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ConfigsImage;
import io.ottla.controller.image.NodesImage;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.PatternSyntaxException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the rounds for one source. One thread calls {@link #tick}, and any thread may ask for the {@link #report}. */
public final class Keeper {
    /** The pause between two calls of {@link #tick}. During a promotion, each call runs a round. */
    public static final int TICK_MS = 250;

    private static final Logger LOG = LoggerFactory.getLogger(Keeper.class);
    private static final long ROUND_MS = 5_000;

    /** Settings and ACLs are many, and seldom change. */
    private static final long SETTINGS_MS = 30_000;

    private final String name;
    private final SourceCalls source;
    private final BrokerCalls own;
    private final Environment environment;
    private OffsetCopies offsets = new OffsetCopies();
    private Orders orders;
    private long roundDueMs;
    private long settingsDueMs;
    private List<String> problemsOfSettings = List.of();

    /** Null while another broker has this job. */
    private volatile Found found;

    /** The parts of a broker that its keepers use. */
    public record Environment(
            Supplier<ClusterView> views, LongSupplier nowMs, LongSupplier steadyMs, RandomGenerator random) {}

    /** The user's orders in one image of the settings. */
    private record Orders(ConfigsImage configs, MirrorChoice choice, boolean hasMirrors, boolean isPromoting) {
        static Orders of(String name, ClusterView view) {
            Collection<TopicMirror> mirrors = Round.mirrorsOf(name, view).values();
            return new Orders(
                    view.image().configs(),
                    MirrorChoice.of(name, view.image().configs().ofCluster()),
                    !mirrors.isEmpty(),
                    mirrors.stream().anyMatch(mirror -> mirror.state() == TopicMirror.State.PROMOTING));
        }
    }

    /** @param begunMs the beginning of the last complete round, by the steady clock */
    private record Found(KeeperReport report, OptionalLong begunMs) {}

    /** @param own asks this cluster, in this broker's name */
    public Keeper(String name, SourceCalls source, BrokerCalls own, Environment environment) {
        this.name = name;
        this.source = source;
        this.own = own;
        this.environment = environment;
    }

    public Optional<KeeperReport> report() {
        return Optional.ofNullable(found)
                .map(last -> last.begunMs().isPresent()
                        ? last.report()
                                .aged(environment.steadyMs().getAsLong()
                                        - last.begunMs().getAsLong())
                        : last.report());
    }

    /** @param stops the partitions that this broker has stopped, with the reasons that their topics' keys lack */
    public void tick(Map<ReplicaId, String> stops) {
        ClusterView view = environment.views().get();
        stops.forEach((partition, reason) -> store(partition, reason, view));
        long nowMs = environment.steadyMs().getAsLong();
        read(view, nowMs);
        if (!isChosen(view) || (!orders.hasMirrors() && orders.choice().topics().isEmpty())) {
            offsets = found == null ? offsets : new OffsetCopies();
            found = null;
            return;
        }
        found = found == null ? new Found(KeeperReport.BEFORE_FIRST_ROUND, OptionalLong.empty()) : found;
        if (nowMs >= roundDueMs || orders.isPromoting()) {
            roundDueMs = nowMs + ROUND_MS;
            List<String> told = found.report().problems();
            found = runRound(view, nowMs);
            found.report().problems().stream()
                    .filter(problem -> !told.contains(problem))
                    .forEach(problem -> LOG.warn("Mirror {}: {}", name, problem));
        }
    }

    // The image is immutable, so the same object has the same settings.
    @SuppressWarnings("ReferenceEquality")
    private void read(ClusterView view, long nowMs) {
        if (orders == null || orders.configs() != view.image().configs()) {
            Orders before = orders;
            orders = Orders.of(name, view);
            if (before == null
                    || !before.choice().equals(orders.choice())
                    || before.isPromoting() != orders.isPromoting()) {
                roundDueMs = nowMs;
                settingsDueMs = nowMs;
            }
        }
    }

    private static boolean isChosen(ClusterView view) {
        NodesImage nodes = view.image().nodes();
        return view.isRegistered()
                && nodes.allBrokers().stream()
                                .mapToInt(BrokerRegistration::id)
                                .filter(nodes::isActive)
                                .min()
                                .orElse(-1)
                        == view.nodeId();
    }

    private Found runRound(ClusterView view, long begunMs) {
        try {
            Optional<String> clusterId = orders.choice().clusterId();
            Round round = new Round(name, view, own, source, source.describe(clusterId, false));
            TopicCopies topics = new TopicCopies(
                    round, environment.random(), environment.nowMs().getAsLong());
            topics.addMissing();
            offsets.copy(round, begunMs);
            if (begunMs >= settingsDueMs) {
                copySettings(new Round(name, view, own, source, round.metadata));
                settingsDueMs = begunMs + (problemsOfSettings.isEmpty() ? SETTINGS_MS : ROUND_MS);
            }
            problemsOfSettings.forEach(round::problem);
            KeeperReport report = new KeeperReport(
                    0,
                    List.copyOf(round.unsettledTopics),
                    List.copyOf(round.activeGroups),
                    round.leftRecords,
                    round.problems());
            return new Found(report, OptionalLong.of(begunMs));
        } catch (IOException | PatternSyntaxException e) {
            return new Found(found.report().with(List.of(e.getMessage())), found.begunMs());
        }
    }

    private void copySettings(Round round) {
        try {
            new TopicCopies(round, environment.random(), environment.nowMs().getAsLong()).copySettings();
            if (round.choice.acls() && round.choice.topics().isPresent()) {
                AclCopies.copy(round, round.followedTopics());
            }
        } catch (IOException e) {
            round.problem(e.getMessage());
        }
        problemsOfSettings = round.problems();
    }

    /** A later leader might no longer see the cause, once the source has deleted the records that differ. */
    private void store(ReplicaId partition, String reason, ClusterView view) {
        String topic = view.nameOf(partition.topicId());
        try {
            if (topic != null) {
                var edit = Configs.Edit.APPEND.of(OttlaConfigKeys.MIRROR_STOPPED, partition.partition() + ":" + reason);
                Configs.change(own, ConfigResource.topic(topic), List.of(edit), false)
                        .orThrow(Reply::reason);
            }
        } catch (IOException e) {
            LOG.debug("Could not store that {}-{} has stopped; trying again", topic, partition.partition(), e);
        }
    }
}
