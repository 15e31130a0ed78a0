package io.ottla.broker.mirror.keep;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.broker.mirror.report.KeeperReport;
import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.broker.mirror.source.SourceCalls;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.mirror.transfer.stock.HiddenNames;
import io.ottla.broker.mirror.transfer.stock.Stock;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.configdef.BoundedPattern;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ConfigsImage;
import io.ottla.controller.image.NodesImage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the rounds for one source. One thread calls {@link #tick}, and any thread may ask for the {@link #report}. */
public final class Keeper {
    /** The pause between two calls of {@link #tick}. During a promotion, each call runs a round. */
    public static final int TICK_MS = 250;

    private static final Logger LOG = LoggerFactory.getLogger(Keeper.class);
    private static final long ROUND_MS = 5_000;

    /** Settings and ACLs are many, and seldom change. The round that copies them also takes stock. */
    private static final long SETTINGS_MS = 30_000;

    private final String name;
    private final SourceCalls source;
    private final BrokerCalls own;
    private final Environment environment;
    private final HostedSchemas hostedSchemas = new HostedSchemas();
    private OffsetCopies offsets = new OffsetCopies();
    private GroupSettings groupSettings = new GroupSettings();
    private Set<String> seenGroups = Set.of();
    private Orders orders;
    private long roundDueMs;
    private long settingsDueMs;
    private List<String> problemsOfSettings = List.of();

    /** Null while another broker has this job. */
    private volatile Found found;

    /** Null until a round has taken stock. */
    private volatile Taken taken;

    private final AtomicBoolean isStockWanted = new AtomicBoolean();

    /**
     * The parts of a broker that its keepers use.
     *
     * @param users for each source that asks for a password, the name with which the brokers log in
     */
    public record Environment(
            Supplier<ClusterView> views,
            LongSupplier nowMs,
            LongSupplier steadyMs,
            RandomGenerator random,
            Map<String, String> users) {}

    /** The user's orders in one image of the settings. */
    private record Orders(
            ConfigsImage configs, MirrorChoice choice, Set<String> mirrors, long reversals, boolean isPromoting) {
        static Orders of(String name, ClusterView view) {
            Map<String, TopicMirror> mirrors = Round.mirrorsOf(name, view);
            return new Orders(
                    view.image().configs(),
                    MirrorChoice.of(name, view.image().configs().ofCluster()),
                    mirrors.keySet(),
                    mirrors.values().stream().filter(TopicMirror::isReversing).count(),
                    mirrors.values().stream().anyMatch(mirror -> mirror.state() == TopicMirror.State.PROMOTING));
        }
    }

    /** @param begunMs the beginning of the last complete round, by the steady clock */
    private record Found(KeeperReport report, OptionalLong begunMs) {}

    /** @param begunMs the beginning of the round that took the stock, by the steady clock */
    private record Taken(Stock stock, long begunMs) {}

    /** @param own asks this cluster, in this broker's name */
    public Keeper(String name, SourceCalls source, BrokerCalls own, Environment environment) {
        this.name = name;
        this.source = source;
        this.own = own;
        this.environment = environment;
    }

    public Optional<KeeperReport> report(boolean withStock) {
        return Optional.ofNullable(found)
                .map(last -> last.begunMs().isPresent()
                        ? last.report().aged(ageOf(last.begunMs().getAsLong()))
                        : last.report())
                .map(report -> withStock ? report.with(stock()) : report);
    }

    private Stock stock() {
        Taken last = taken;
        return last == null ? Stock.NONE : last.stock().aged(ageOf(last.begunMs()));
    }

    private long ageOf(long steadyMs) {
        return environment.steadyMs().getAsLong() - steadyMs;
    }

    /** Makes the next {@link #tick} run a round that takes stock. Any thread may call it. */
    public void renewStock() {
        isStockWanted.set(true);
    }

    /** @param stops the partitions that this broker has stopped, with the reasons that their topics' keys lack */
    public void tick(Map<ReplicaId, String> stops) {
        ClusterView view = environment.views().get();
        stops.forEach((partition, reason) -> store(partition, reason, view));
        long nowMs = environment.steadyMs().getAsLong();
        read(view, nowMs);
        if (!isChosen(view)
                || (orders.mirrors().isEmpty() && orders.choice().topics().isEmpty())) {
            resign();
            return;
        }
        found = found == null ? new Found(KeeperReport.BEFORE_FIRST_ROUND, OptionalLong.empty()) : found;
        if (isStockWanted.getAndSet(false)) {
            hostedSchemas.renew();
            hurry(nowMs);
        }
        if (nowMs >= roundDueMs || orders.isPromoting()) {
            roundDueMs = nowMs + ROUND_MS;
            List<String> told = found.report().problems();
            found = runRound(view, nowMs);
            found.report().problems().stream()
                    .filter(problem -> !told.contains(problem))
                    .forEach(problem -> LOG.warn("Mirror {}: {}", name, problem));
        }
    }

    /** Forgets all that another broker may change from now on. */
    private void resign() {
        if (found != null) {
            offsets = new OffsetCopies();
            groupSettings = new GroupSettings();
            found = null;
            taken = null;
            settingsDueMs = Long.MIN_VALUE;
        }
    }

    private void hurry(long nowMs) {
        roundDueMs = nowMs;
        settingsDueMs = nowMs;
    }

    // The image is immutable, so the same object has the same settings.
    @SuppressWarnings("ReferenceEquality")
    private void read(ClusterView view, long nowMs) {
        if (orders == null || orders.configs() != view.image().configs()) {
            Orders before = orders;
            orders = Orders.of(name, view);
            if (before == null
                    || !before.choice().equals(orders.choice())
                    || !before.mirrors().equals(orders.mirrors())
                    || before.reversals() != orders.reversals()
                    || before.isPromoting() != orders.isPromoting()) {
                hurry(nowMs);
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
            new Reversals(round, environment.nowMs().getAsLong()).finish();
            topics.addMissing();
            SourceGroups groups =
                    SourceGroups.read(round, begunMs >= settingsDueMs || orders.isPromoting(), seenGroups);
            seenGroups = groups.seenIds();
            offsets.copy(round, groups.all(), begunMs);
            if (begunMs >= settingsDueMs) {
                takeStock(round.withoutProblems(), groups, begunMs);
            }
            problemsOfSettings.forEach(round::problem);
            stock().gaps().stream().filter(Gap::isFault).forEach(gap -> round.problem(gap.sentence()));
            KeeperReport report = new KeeperReport(
                    0,
                    List.copyOf(round.unsettledTopics),
                    List.copyOf(round.activeGroups),
                    round.leftRecords,
                    round.problems(),
                    Optional.empty());
            return new Found(report, OptionalLong.of(begunMs));
        } catch (IOException e) {
            return failedRound(e.getMessage());
        } catch (BoundedPattern.Unusable e) {
            return failedRound(e.getMessage() + ". Until then, new topics and the groups' offsets may not be copied");
        }
    }

    private Found failedRound(String problem) {
        return new Found(found.report().with(List.of(problem)), found.begunMs());
    }

    /** Copies the settings and the ACLs, and looks for all that has stayed behind. */
    private void takeStock(Round round, SourceGroups groups, long begunMs) {
        try {
            AclCopies.refresh(round);
            new TopicCopies(round, environment.random(), environment.nowMs().getAsLong()).copySettings();
            Map<String, String> deadLetterTopics = groupSettings.copy(round, groups);
            new LeftTopics(round, groups).find(deadLetterTopics);
            hostedSchemas.find(round);
            HiddenNames hidden = round.findHidden(round.choice, round.followedTopics());
            hidden.changelogs(groups.readers()).forEach(round.findings::lack);
            new LeftAccess(round, Optional.ofNullable(environment.users().get(name))).find(hidden.acls());
            new LowerLimits(round).find();
            HiddenWaits.find(
                            round,
                            round.followedTopics().stream()
                                    .filter(round::isDelayed)
                                    .toList())
                    .ifPresent(waits -> round.problem(waits.sentence()));
        } catch (IOException e) {
            round.problem(e.getMessage());
            round.findings.doubt();
        }
        problemsOfSettings = round.problems();
        Optional<Stock> stock = round.findings.toStock(round.followedTopics());
        stock.ifPresent(complete -> taken = new Taken(complete, begunMs));
        settingsDueMs = begunMs + (stock.isPresent() && problemsOfSettings.isEmpty() ? SETTINGS_MS : ROUND_MS);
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
