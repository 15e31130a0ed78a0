package io.ottla.broker.api.sign;

import io.ottla.broker.data.deadletter.DeadLetters;
import io.ottla.broker.data.follow.KeptOffsets;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.FutureRecords;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.repair.ReplicaStatus;
import io.ottla.broker.data.share.HoldUp;
import io.ottla.broker.net.Crowd;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.SharedDefaults;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.budget.StateBudget;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the signs in the state of a broker's parts. */
public final class Signs {
    /** As in the alert {@code OttlaUploadsWait}. */
    public static final Duration UPLOAD_WAIT_MAX = Duration.ofMinutes(15);

    private static final Duration CERTIFICATE_NOTICE = Duration.ofDays(30);

    /** Tools renew a short-lived certificate with a third of its time left, so only the last fifth is late. */
    private static final int CERTIFICATE_LAST_PART = 5;

    private Signs() {}

    public static List<Sign> ofReplicas(List<ReplicaStatus> replicas) {
        return replicas.stream()
                .flatMap(replica ->
                        typeOf(replica.state()).map(type -> Sign.ofPartition(type, replica.partition())).stream())
                .toList();
    }

    private static Optional<Sign.Type> typeOf(ReplicaStatus.State state) {
        return switch (state) {
            case DAMAGED -> Optional.of(Sign.Type.REPLICA_DAMAGED);
            case STALE -> Optional.of(Sign.Type.REPLICA_STALE);
            case REPAIRING -> Optional.of(Sign.Type.REPLICA_REPAIRING);
            case FULL -> Optional.of(Sign.Type.REPLICA_FULL);
            case SLOW -> Optional.of(Sign.Type.REPLICA_SLOW);
            case REPAIRED -> Optional.empty();
        };
    }

    /** The logs of one shard that are offline although their log directories work. */
    public static List<Sign> ofFailures(PartitionFailures failures) {
        List<Sign> signs = new ArrayList<>();
        failures.offlineAlone()
                .forEach(
                        (name, reason) -> signs.add(new Sign(Sign.Type.REPLICA_OFFLINE, Optional.of(name), 1, reason)));
        failures.unopened().forEach((name, failure) -> {
            Sign.Type type = failure.isRetried() ? Sign.Type.REPLICA_OPENS_LATER : Sign.Type.REPLICA_UNOPENED;
            signs.add(new Sign(type, Optional.of(name), 1, failure.reason()));
        });
        return signs;
    }

    /**
     * Counts all truncated records of a broker, once any of them is known to be committed. A follower learns of a commit
     * only with its next response, so its unconfirmed records may have been acknowledged too. Unconfirmed records alone
     * are no sign: they are usual after a failover.
     */
    public static List<Sign> ofKept(List<KeptOffsets> kept) {
        if (kept.stream().allMatch(offsets -> offsets.committed() == 0)) {
            return List.of();
        }
        return kept.stream()
                .map(offsets -> new Sign(
                        Sign.Type.RECORDS_CUT_OFF,
                        Optional.of(offsets.partition()),
                        offsets.committed() + offsets.unconfirmed(),
                        ""))
                .toList();
    }

    public static Sign of(HoldUp holdUp) {
        String detail = holdUp.backlog().offset() + " " + holdUp.backlog().key().text();
        return new Sign(
                Sign.Type.KEY_HOLDS_UP, Optional.of(holdUp.partition()), Optional.of(holdUp.groupId()), 1, detail);
    }

    public static Sign of(DeadLetters.Wait wait) {
        return new Sign(
                Sign.Type.LETTERS_WAIT, Optional.of(wait.source()), Optional.of(wait.groupId()), 1, wait.reason());
    }

    /** The logs of one shard whose retention a timestamp holds up. */
    public static List<Sign> ofRetention(FutureRecords records) {
        return records.timestamps().entrySet().stream()
                .map(held -> new Sign(
                        Sign.Type.RETENTION_HELD,
                        Optional.of(held.getKey()),
                        1,
                        Instant.ofEpochMilli(held.getValue()).toString()))
                .toList();
    }

    /** Refusals begin a little below the budget's limit, so this rounds up. */
    public static List<Sign> ofBudget(StateBudget budget) {
        long percent = Math.ceilDiv(budget.usedBytes() * 100, budget.limitBytes());
        return percent > StateBudget.WARNING_PERCENT
                ? List.of(Sign.ofBroker(
                        Sign.Type.MEMORY, percent, MemoryUse.of(budget).toDetail()))
                : List.of();
    }

    public static Sign of(Crowd crowd) {
        Sign.Type type = switch (crowd.shortage()) {
            case FILES -> Sign.Type.SLOW_READERS;
            case PLACES -> Sign.Type.CONNECTIONS_FULL;
        };
        return Sign.ofBroker(type, crowd.connections(), crowd.ofAddress() + " " + crowd.address());
    }

    public static List<Sign> ofDefaults(SharedDefaults defaults) {
        return defaults.differences().stream()
                .map(one -> Sign.ofBroker(Sign.Type.DEFAULT_DIFFERS, one.isDynamic() ? 1 : 0, one.text()))
                .toList();
    }

    /** A broker without the keys of a source has no part that would report the lag of its mirrors. */
    public static List<Sign> ofMissingSources(ClusterView view) {
        Set<String> given = view.fileConfigs().given().keySet();
        return view.ofTopics().values().stream()
                .flatMap(settings -> settings.mirror().stream())
                .filter(mirror -> !mirror.isPromoted() && !mirror.isRestore())
                .map(mirror -> mirror.source().name())
                .distinct()
                .filter(name -> given.stream().noneMatch(addressKeyOf(name)::equalsIgnoreCase))
                .sorted()
                .map(name -> Sign.ofBroker(Sign.Type.MIRROR_NO_SOURCE, 1, name))
                .toList();
    }

    /** Each topic is told by the leader of its first partition. */
    public static List<Sign> ofRestores(ClusterView view) {
        return view.ofTopics().entrySet().stream()
                .filter(each -> each.getValue().isBeingRestored())
                .flatMap(each -> Stream.ofNullable(view.image().topics().topic(each.getKey())))
                .filter(topic ->
                        topic.partition(0) != null && topic.partition(0).leader() == view.nodeId())
                .map(topic -> Sign.ofPartition(Sign.Type.RESTORE_UNFINISHED, new TopicPartition(topic.name(), 0)))
                .toList();
    }

    public static String addressKeyOf(String source) {
        return OttlaConfigKeys.OF_MIRRORS + source + ".bootstrap.servers";
    }

    public static Optional<Sign> ofCertificate(String listener, X509Certificate certificate, long nowMs) {
        return ofCertificate(
                listener,
                certificate.getNotBefore().toInstant().toEpochMilli(),
                certificate.getNotAfter().toInstant().toEpochMilli(),
                nowMs);
    }

    static Optional<Sign> ofCertificate(String listener, long fromMs, long untilMs, long nowMs) {
        long noticeMs = Math.min(CERTIFICATE_NOTICE.toMillis(), (untilMs - fromMs) / CERTIFICATE_LAST_PART);
        return untilMs - nowMs < noticeMs
                ? Optional.of(Sign.ofBroker(Sign.Type.CERTIFICATE, untilMs - nowMs, listener))
                : Optional.empty();
    }
}
