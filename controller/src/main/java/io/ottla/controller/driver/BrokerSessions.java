package io.ottla.controller.driver;

import io.ottla.controller.ControllerSettings;
import io.ottla.controller.decide.Doubt;
import io.ottla.controller.decide.RelieveBroker;
import io.ottla.controller.decide.SessionChange;
import io.ottla.controller.decide.SessionView;
import io.ottla.controller.decide.YoungTopics;
import io.ottla.controller.decide.election.BrokenLinks;
import io.ottla.controller.decide.election.ReportedLogs;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last heartbeat and metadata offset of each broker, in memory only. Owned by the controller's thread.
 *
 * <p>A session ends after {@code broker.session.timeout.ms} without a heartbeat. A broker comes into {@link Doubt}
 * sooner, by {@link ShortSessions} or by its closed port. If both hold, its session ends at once.
 *
 * <p>If a cluster has only one controller, the broker in the controller's process is never fenced for late heartbeats.
 * That broker is alive. Its heartbeats may be late because of a slow disk, a JVM pause or a changed clock.
 */
public final class BrokerSessions implements SessionView, SessionChange.Receiver {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerSessions.class);

    /** The least time that the broker of the former active controller has to find the new one. */
    private static final long SUCCESSION_MS = 600;

    /** The interval at which a broker in doubt is relieved again, since other replicas may have caught up. */
    private static final long RELIEF_MS = 500;

    /** A heartbeat within this time after the report of a closed port may be the last one of the process that ended. */
    private static final long IN_FLIGHT_MS = 250;

    private final int ownId;
    private final ControllerSettings.Sessions settings;
    private final IntPredicate fetchers;
    private final ShortSessions shortSessions = new ShortSessions();
    private final ReportedLogs logs = new ReportedLogs();
    private final YoungTopics youngTopics = new YoungTopics();
    private final BrokenLinks links;
    private final DetourChecks detours;
    private final Map<Integer, BrokerSession> sessions = new TreeMap<>();
    /** The metadata offset that each broker must reach before it is unfenced. The keys are broker ids. */
    private final Map<Integer, Long> registeredAt = new HashMap<>();

    /** The inherited sessions that a new process has ended before their first heartbeat, by broker id. */
    private final Map<Integer, BrokerSession> replaced = new TreeMap<>();

    private boolean hasFormerLeader;

    /** A broker whose session has expired. */
    record Stale(int brokerId, long brokerEpoch, long silentMs) {}

    /**
     * @param ownId the id of the broker in this process; -1 if there are other controllers
     * @param fetchers true for the id of a node that has fetched the metadata log from this controller
     */
    public BrokerSessions(int ownId, ControllerSettings.Sessions settings, IntPredicate fetchers) {
        this.ownId = ownId;
        this.settings = settings;
        this.fetchers = fetchers;
        this.links = new BrokenLinks(settings.timeoutMs());
        this.detours = new DetourChecks(links);
    }

    /**
     * Starts the sessions when the controller becomes active. Each unfenced broker gets a full timeout for its next
     * heartbeat. The old session of the broker {@code ownId} counts as expired, so this broker can register again at
     * once.
     */
    public void activate(ClusterImage image, long nowMs) {
        shortSessions.activate(nowMs);
        logs.takeOver(image.topics());
        for (BrokerRegistration broker : image.nodes().allBrokers()) {
            BrokerSession session = new BrokerSession(broker.epoch());
            session.fenced = broker.fenced();
            session.wantsShort = broker.wantsShortSession();
            session.isUnheard = true;
            session.incarnationId = Optional.of(broker.incarnationId());
            session.activeSinceMs = nowMs;
            session.inheritedAt = OptionalLong.of(image.applied().offset());
            if (!broker.fenced() && broker.id() != ownId) {
                session.heardMs = nowMs;
            }
            sessions.put(broker.id(), session);
            registeredAt.put(broker.id(), image.applied().offset());
        }
    }

    /** Counts the silence of the former active controller against its broker. Called after {@link #activate}. */
    void inherit(FormerLeader.Silence silence, long nowMs) {
        hasFormerLeader = true;
        BrokerSession session = sessions.get(silence.nodeId());
        if (session != null && !session.fenced && session.wantsShort && settings.mayBeShort()) {
            session.isOfFormerLeader = true;
            session.heardMs = nowMs - Math.min(silence.lengthMs(), ShortSessions.TIMEOUT_MS - SUCCESSION_MS);
        }
    }

    /**
     * Applies a session change of a decision.
     *
     * @param endOffset the offset of the log's last record. The log already contains the decision's own records
     */
    public void apply(SessionChange change, long endOffset, long nowMs) {
        change.passTo(this, endOffset, nowMs);
    }

    @Override
    public void take(SessionChange.Heard heard, long endOffset, long nowMs) {
        BrokerSession session =
                sessions.computeIfAbsent(heard.brokerId(), any -> new BrokerSession(heard.brokerEpoch()));
        session.heardMs = nowMs;
        if (heard.metadataOffset() != session.metadataOffset || heard.metadataOffset() >= endOffset) {
            session.followedMs = nowMs;
        }
        links.noteMetadata(heard.brokerId(), nowMs - session.followedMs > settings.timeoutMs());
        session.metadataOffset = heard.metadataOffset();
        if (session.fenced) {
            session.activeSinceMs = nowMs;
        }
        if (session.fenced || session.doubt != Doubt.PORT_CLOSED || nowMs - session.doubtedMs > IN_FLIGHT_MS) {
            session.doubt = Doubt.NONE;
        }
        session.fenced = heard.fenced();
        session.isUnheard = false;
        session.isNew = false;
        shortSessions.heard(heard.brokerId(), nowMs);
        if (session.inheritedAt.isPresent() && heard.metadataOffset() >= session.inheritedAt.getAsLong()) {
            session.inheritedAt = OptionalLong.empty();
        }
        session.failedDirs.addAll(heard.failedDirs());
        if (areAllHeard()) {
            logs.forgetTakeover();
        }
    }

    private boolean areAllHeard() {
        for (BrokerSession session : sessions.values()) {
            if (session.isUnheard) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void take(SessionChange.Reported reported, long nowMs) {
        logs.add(reported.reports(), reported.brokerEpoch(), nowMs);
    }

    @Override
    public void take(SessionChange.Missed missed, long nowMs) {
        links.report(missed.brokerId(), missed.unreached(), nowMs);
        detours.reported(missed.brokerId(), missed.unreached(), nowMs);
        shortSessions.witnessed(missed.brokerId(), missed.answering(), nowMs);
    }

    @Override
    public void take(SessionChange.LackingBrokers lacking, long nowMs) {
        youngTopics.add(lacking.topicIds(), nowMs);
    }

    @Override
    public YoungTopics youngTopics() {
        return youngTopics;
    }

    @Override
    public void take(SessionChange.Registered registered, long nowMs) {
        links.forget(registered.brokerId());
        registeredAt.put(registered.brokerId(), registered.registeredAt());
        if (!registered.sameIncarnation() || !sessions.containsKey(registered.brokerId())) {
            BrokerSession session = new BrokerSession(registered.brokerEpoch());
            session.wantsShort = registered.wantsShortSession();
            session.isNew = true;
            session.activeSinceMs = nowMs;
            BrokerSession former = sessions.put(registered.brokerId(), session);
            if (former != null && former.isUnheard) {
                replaced.put(registered.brokerId(), former);
            }
        }
    }

    @Override
    public void take(SessionChange.ShuttingDown shuttingDown, long endOffset) {
        BrokerSession session = sessions.get(shuttingDown.brokerId());
        if (session != null && session.shutdownOffset.isEmpty()) {
            session.shutdownOffset = OptionalLong.of(endOffset);
        }
    }

    @Override
    public void take(SessionChange.HandedOver handedOver, long endOffset) {
        if (shutdownOffset(handedOver.brokerId()).isPresent()) {
            sessions.get(handedOver.brokerId()).shutdownOffset = OptionalLong.of(endOffset);
        }
    }

    @Override
    public void take(SessionChange.Fenced fenced) {
        links.forget(fenced.brokerId());
        BrokerSession session = sessions.get(fenced.brokerId());
        if (session != null) {
            session.fenced = true;
            session.shutdownOffset = OptionalLong.empty();
            session.heardMs = BrokerSession.NEVER;
        }
    }

    @Override
    public void take(SessionChange.Doubted doubted, long nowMs) {
        BrokerSession session = sessions.get(doubted.brokerId());
        if (session != null) {
            session.doubt = doubted.doubt();
            session.doubtedMs = nowMs;
            session.reliefMs = nowMs - 1;
        }
    }

    @Override
    public void take(SessionChange.Removed removed) {
        links.forget(removed.brokerId());
        sessions.remove(removed.brokerId());
        registeredAt.remove(removed.brokerId());
    }

    @Override
    public boolean isValid(int brokerId, long brokerEpoch, long nowMs) {
        BrokerSession session = sessions.get(brokerId);
        return session != null
                && session.brokerEpoch == brokerEpoch
                && session.doubt == Doubt.NONE
                && isInTime(session, nowMs);
    }

    private boolean isInTime(BrokerSession session, long nowMs) {
        return session.heardMs != BrokerSession.NEVER && nowMs - session.heardMs <= settings.timeoutMs();
    }

    @Override
    public boolean isOverdue(int brokerId) {
        BrokerSession session = sessions.get(brokerId);
        return session != null && isOverdue(brokerId, session);
    }

    private boolean isOverdue(int brokerId, BrokerSession session) {
        long lengthMs = settings.mayBeShort() && session.isShort() ? ShortSessions.TIMEOUT_MS : settings.timeoutMs();
        return canExpire(brokerId, session)
                && (session.doubt != Doubt.NONE || shortSessions.heardMs() - session.heardMs > lengthMs / 2);
    }

    /** Lets elections prefer others to the overdue brokers, until their next heartbeats. */
    void passOverOverdue() {
        for (Map.Entry<Integer, BrokerSession> entry : sessions.entrySet()) {
            if (isOverdue(entry.getKey(), entry.getValue())) {
                links.noteMetadata(entry.getKey(), true);
            }
        }
    }

    long timeoutMs() {
        return settings.timeoutMs();
    }

    DetourChecks detours() {
        return detours;
    }

    /** Notes that a heartbeat of the broker has arrived, and still waits for its decision. */
    void prolong(int brokerId, long brokerEpoch, long nowMs) {
        if (isValid(brokerId, brokerEpoch, nowMs)) {
            sessions.get(brokerId).heardMs = nowMs;
        }
    }

    @Override
    public boolean isUnheard(int brokerId) {
        BrokerSession session = sessions.get(brokerId);
        return session != null && session.isUnheard;
    }

    @Override
    public boolean hasJustRegistered(int brokerId, long nowMs) {
        BrokerSession session = sessions.get(brokerId);
        return session != null && session.isNew && nowMs - session.activeSinceMs <= settings.timeoutMs();
    }

    @Override
    public boolean mayHaveEndedUnseen(int brokerId) {
        return !hasFormerLeader && isUnheard(brokerId);
    }

    @Override
    public boolean wasReplacedEarly(int brokerId, Uuid incarnationId, long nowMs) {
        BrokerSession former = replaced.get(brokerId);
        return former != null && former.incarnationId.equals(Optional.of(incarnationId)) && isInTime(former, nowMs);
    }

    @Override
    public boolean hasFetchedMetadata(int nodeId) {
        return fetchers.test(nodeId);
    }

    @Override
    public long activeSinceMs(int brokerId) {
        return sessions.get(brokerId).activeSinceMs;
    }

    @Override
    public OptionalLong registeredAt(int brokerId) {
        Long offset = registeredAt.get(brokerId);
        return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    @Override
    public OptionalLong shutdownOffset(int brokerId) {
        BrokerSession session = sessions.get(brokerId);
        return session == null ? OptionalLong.empty() : session.shutdownOffset;
    }

    @Override
    public boolean knowsFailures(int brokerId) {
        BrokerSession session = sessions.get(brokerId);
        return session == null || session.inheritedAt.isEmpty();
    }

    @Override
    public boolean hasFailed(int brokerId, Uuid directory) {
        BrokerSession session = sessions.get(brokerId);
        return session != null && session.failedDirs.contains(directory);
    }

    @Override
    public ReportedLogs logs() {
        return logs;
    }

    @Override
    public BrokenLinks links() {
        return links;
    }

    @Override
    public long lowestActiveOffset() {
        return sessions.values().stream()
                .filter(BrokerSession::isActive)
                .mapToLong(session -> session.metadataOffset)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** The unfenced brokers whose sessions have expired, sorted by id. */
    List<Stale> stale(long nowMs) {
        for (BrokerSession session : sessions.values()) {
            // The clock may be slightly behind the last heartbeat, because clockWasSet is not told of small changes.
            session.heardMs = Math.min(session.heardMs, nowMs);
        }
        List<Stale> stale = new ArrayList<>();
        sessions.forEach((id, session) -> {
            if (canExpire(id, session) && nowMs > endMs(id, session)) {
                stale.add(new Stale(id, session.brokerEpoch, nowMs - session.heardMs));
            }
        });
        return stale;
    }

    /** The ids of the unfenced brokers that are relieved, or whose sessions have expired. */
    List<Integer> lost(long nowMs) {
        List<Integer> lost = new ArrayList<>();
        sessions.forEach((id, session) -> {
            if (canExpire(id, session) && (session.isRelieved() || nowMs > endMs(id, session))) {
                lost.add(id);
            }
        });
        return lost;
    }

    /** The last moment of a session, unless a heartbeat comes. */
    private long endMs(int brokerId, BrokerSession session) {
        long fullMs = session.heardMs + settings.timeoutMs();
        return session.doubt == Doubt.PORT_CLOSED && !shortSessions.isWitnessed(brokerId)
                ? Math.min(fullMs, session.heardMs + ShortSessions.TIMEOUT_MS)
                : fullMs;
    }

    /** Returns a command for the broker in doubt that has been due longest, if any, and notes that it runs. */
    Optional<RelieveBroker> takeRelief(long nowMs) {
        int id = 0;
        long dueMs = nowMs;
        for (Map.Entry<Integer, BrokerSession> entry : sessions.entrySet()) {
            long reliefMs = reliefMs(entry.getKey(), entry.getValue());
            if (reliefMs < dueMs) {
                id = entry.getKey();
                dueMs = reliefMs;
            }
        }
        if (dueMs == nowMs) {
            return Optional.empty();
        }
        BrokerSession session = sessions.get(id);
        if (!session.isRelieved()) {
            LOG.info(
                    "Broker {} sent no heartbeat for {} ms, and is fenced as far as others can take over",
                    id,
                    nowMs - session.heardMs);
            session.doubt = Doubt.SILENT;
            shortSessions.fenced(id, nowMs);
        }
        session.reliefMs = nowMs + RELIEF_MS;
        return Optional.of(new RelieveBroker(id, session.brokerEpoch));
    }

    /** The last moment before a broker is relieved, unless a heartbeat comes. */
    private long reliefMs(int brokerId, BrokerSession session) {
        if (!canExpire(brokerId, session)) {
            return Long.MAX_VALUE;
        }
        if (session.isRelieved()) {
            return session.reliefMs;
        }
        return settings.mayBeShort() && session.isShort()
                ? shortSessions.endMs(brokerId, session.heardMs)
                : Long.MAX_VALUE;
    }

    private boolean canExpire(int brokerId, BrokerSession session) {
        return brokerId != ownId && !session.fenced && session.heardMs != BrokerSession.NEVER;
    }

    /** Ends the broker's session, so that {@link #stale} does not report it again. */
    void expire(int brokerId, long nowMs) {
        BrokerSession session = sessions.get(brokerId);
        if (session != null) {
            if (session.doubt != Doubt.PORT_CLOSED) {
                shortSessions.fenced(brokerId, nowMs);
            }
            session.heardMs = BrokerSession.NEVER;
        }
    }

    /** Moves all heartbeat times with the clock. {@code byMs} is negative if the clock was set back. */
    void clockWasSet(long byMs) {
        shortSessions.clockWasSet(byMs);
        logs.clockWasSet(byMs);
        links.clockWasSet(byMs);
        replaced.clear();
        for (BrokerSession session : sessions.values()) {
            session.clockWasSet(byMs);
        }
    }

    /** The earliest time at which a session may expire or a relief is due; {@link Long#MAX_VALUE} when none can. */
    long nextExpiryMs() {
        long lastMs = Long.MAX_VALUE;
        for (Map.Entry<Integer, BrokerSession> entry : sessions.entrySet()) {
            if (canExpire(entry.getKey(), entry.getValue())) {
                lastMs = Math.min(lastMs, endMs(entry.getKey(), entry.getValue()));
                lastMs = Math.min(lastMs, reliefMs(entry.getKey(), entry.getValue()));
            }
        }
        return lastMs == Long.MAX_VALUE ? lastMs : lastMs + 1;
    }
}
