package io.ottla.controller.driver;

import io.ottla.controller.ControllerSettings;
import io.ottla.controller.decide.Doubt;
import io.ottla.controller.decide.RelieveBroker;
import io.ottla.controller.decide.SessionChange;
import io.ottla.controller.decide.SessionView;
import io.ottla.controller.decide.election.BrokenLinks;
import io.ottla.controller.decide.election.ReportedLogs;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.io.Uuid;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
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

    private static final long NEVER = Long.MIN_VALUE;
    private static final long NOTHING_READ = -1;

    /** The least time that the broker of the former active controller has to find the new one. */
    private static final long SUCCESSION_MS = 600;

    /** The interval at which a broker in doubt is relieved again, since other replicas may have caught up. */
    private static final long RELIEF_MS = 500;

    private final int ownId;
    private final ControllerSettings.Sessions settings;
    private final IntPredicate fetchers;
    private final ShortSessions shortSessions = new ShortSessions();
    private final ReportedLogs logs = new ReportedLogs();
    private final BrokenLinks links;
    private final Map<Integer, Session> sessions = new TreeMap<>();
    /** The metadata offset that each broker must reach before it is unfenced. The keys are broker ids. */
    private final Map<Integer, Long> registeredAt = new HashMap<>();

    /** The inherited sessions that a new process has ended before their first heartbeat, by broker id. */
    private final Map<Integer, Session> replaced = new TreeMap<>();

    private boolean hasFormerLeader;

    /** The session of one incarnation of a broker, from its registration on. */
    private static final class Session {
        private final long brokerEpoch;
        private final Set<Uuid> failedDirs = new HashSet<>();
        private long heardMs = NEVER;
        private long activeSinceMs;
        private long metadataOffset = NOTHING_READ;
        /** The last time at which the broker had all metadata, or had got further. */
        private long followedMs;

        private boolean fenced = true;
        private Doubt doubt = Doubt.NONE;
        private long relievedMs;
        private boolean wantsShort;

        /** True for an inherited session until its first heartbeat. The broker may still look for this controller. */
        private boolean isUnheard;
        /** True from a registration at this controller until the first heartbeat. */
        private boolean isNew;

        /** Known for an inherited session only. */
        private Optional<Uuid> incarnationId = Optional.empty();

        private boolean isOfFormerLeader;
        /**
         * Present if the session began under an earlier controller, until a heartbeat has reached this metadata offset.
         * An older heartbeat may be from before the failure of a folder.
         */
        private OptionalLong inheritedAt = OptionalLong.empty();

        private OptionalLong shutdownOffset = OptionalLong.empty();

        Session(long brokerEpoch) {
            this.brokerEpoch = brokerEpoch;
        }

        boolean isShort() {
            return wantsShort && (!isUnheard || isOfFormerLeader);
        }

        boolean isRelieved() {
            return doubt == Doubt.SILENT || doubt == Doubt.PORT_CLOSED;
        }

        boolean isActive() {
            return !fenced && shutdownOffset.isEmpty();
        }
    }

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
            Session session = new Session(broker.epoch());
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
        Session session = sessions.get(silence.nodeId());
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
        Session session = sessions.computeIfAbsent(heard.brokerId(), any -> new Session(heard.brokerEpoch()));
        session.heardMs = nowMs;
        if (heard.metadataOffset() != session.metadataOffset || heard.metadataOffset() >= endOffset) {
            session.followedMs = nowMs;
        }
        links.noteMetadata(heard.brokerId(), nowMs - session.followedMs > settings.timeoutMs());
        session.metadataOffset = heard.metadataOffset();
        if (session.fenced) {
            session.activeSinceMs = nowMs;
        }
        session.fenced = heard.fenced();
        session.doubt = Doubt.NONE;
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
        for (Session session : sessions.values()) {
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
        shortSessions.witnessed(missed.brokerId(), missed.answering(), nowMs);
    }

    @Override
    public void take(SessionChange.Registered registered, long nowMs) {
        links.forget(registered.brokerId());
        registeredAt.put(registered.brokerId(), registered.registeredAt());
        if (!registered.sameIncarnation() || !sessions.containsKey(registered.brokerId())) {
            Session session = new Session(registered.brokerEpoch());
            session.wantsShort = registered.wantsShortSession();
            session.isNew = true;
            session.activeSinceMs = nowMs;
            Session former = sessions.put(registered.brokerId(), session);
            if (former != null && former.isUnheard) {
                replaced.put(registered.brokerId(), former);
            }
        }
    }

    @Override
    public void take(SessionChange.ShuttingDown shuttingDown, long endOffset) {
        Session session = sessions.get(shuttingDown.brokerId());
        if (session != null && session.shutdownOffset.isEmpty()) {
            session.shutdownOffset = OptionalLong.of(endOffset);
        }
    }

    @Override
    public void take(SessionChange.Fenced fenced) {
        links.forget(fenced.brokerId());
        Session session = sessions.get(fenced.brokerId());
        if (session != null) {
            session.fenced = true;
            session.shutdownOffset = OptionalLong.empty();
            session.heardMs = NEVER;
        }
    }

    @Override
    public void take(SessionChange.Doubted doubted, long nowMs) {
        Session session = sessions.get(doubted.brokerId());
        if (session != null) {
            session.doubt = doubted.doubt();
            session.relievedMs = nowMs;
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
        Session session = sessions.get(brokerId);
        return session != null
                && session.brokerEpoch == brokerEpoch
                && session.doubt == Doubt.NONE
                && isInTime(session, nowMs);
    }

    private boolean isInTime(Session session, long nowMs) {
        return session.heardMs != NEVER && nowMs - session.heardMs <= settings.timeoutMs();
    }

    @Override
    public boolean isUnheard(int brokerId) {
        Session session = sessions.get(brokerId);
        return session != null && session.isUnheard;
    }

    @Override
    public boolean hasJustRegistered(int brokerId, long nowMs) {
        Session session = sessions.get(brokerId);
        return session != null && session.isNew && nowMs - session.activeSinceMs <= settings.timeoutMs();
    }

    @Override
    public boolean mayHaveEndedUnseen(int brokerId) {
        return !hasFormerLeader && isUnheard(brokerId);
    }

    @Override
    public boolean wasReplacedEarly(int brokerId, Uuid incarnationId, long nowMs) {
        Session former = replaced.get(brokerId);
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
        Session session = sessions.get(brokerId);
        return session == null ? OptionalLong.empty() : session.shutdownOffset;
    }

    @Override
    public boolean knowsFailures(int brokerId) {
        Session session = sessions.get(brokerId);
        return session == null || session.inheritedAt.isEmpty();
    }

    @Override
    public boolean hasFailed(int brokerId, Uuid directory) {
        Session session = sessions.get(brokerId);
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
                .filter(Session::isActive)
                .mapToLong(session -> session.metadataOffset)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** An unfenced broker whose session has expired; empty when there is none. */
    Optional<Stale> stale(long nowMs) {
        for (Map.Entry<Integer, Session> entry : sessions.entrySet()) {
            Session session = entry.getValue();
            // The clock may be slightly behind the last heartbeat, because clockWasSet is not told of small changes.
            session.heardMs = Math.min(session.heardMs, nowMs);
            if (canExpire(entry.getKey(), session) && nowMs > endMs(entry.getKey(), session)) {
                return Optional.of(new Stale(entry.getKey(), session.brokerEpoch, nowMs - session.heardMs));
            }
        }
        return Optional.empty();
    }

    /** The last moment of a session, unless a heartbeat comes. */
    private long endMs(int brokerId, Session session) {
        long fullMs = session.heardMs + settings.timeoutMs();
        return session.doubt == Doubt.PORT_CLOSED && !shortSessions.isWitnessed(brokerId)
                ? Math.min(fullMs, session.heardMs + ShortSessions.TIMEOUT_MS)
                : fullMs;
    }

    /** Returns a command for a broker in doubt, if one is due, and notes that it runs. */
    Optional<RelieveBroker> takeRelief(long nowMs) {
        for (Map.Entry<Integer, Session> entry : sessions.entrySet()) {
            int id = entry.getKey();
            Session session = entry.getValue();
            if (canExpire(id, session) && nowMs > reliefMs(id, session)) {
                if (!session.isRelieved()) {
                    LOG.info(
                            "Broker {} sent no heartbeat for {} ms, and is fenced as far as others can take over",
                            id,
                            nowMs - session.heardMs);
                    session.doubt = Doubt.SILENT;
                    shortSessions.fenced(id, nowMs);
                }
                session.relievedMs = nowMs;
                return Optional.of(new RelieveBroker(id, session.brokerEpoch, session.doubt));
            }
        }
        return Optional.empty();
    }

    /** The last moment before a broker is relieved, unless a heartbeat comes. */
    private long reliefMs(int brokerId, Session session) {
        if (session.isRelieved()) {
            return session.relievedMs + RELIEF_MS;
        }
        return settings.mayBeShort() && session.isShort()
                ? shortSessions.endMs(brokerId, session.heardMs)
                : Long.MAX_VALUE;
    }

    private boolean canExpire(int brokerId, Session session) {
        return brokerId != ownId && !session.fenced && session.heardMs != NEVER;
    }

    /** Ends the broker's session, so that {@link #stale} does not report it again. */
    void expire(int brokerId, long nowMs) {
        Session session = sessions.get(brokerId);
        if (session != null) {
            if (session.doubt != Doubt.PORT_CLOSED) {
                shortSessions.fenced(brokerId, nowMs);
            }
            session.heardMs = NEVER;
        }
    }

    /** Moves all heartbeat times with the clock. {@code byMs} is negative if the clock was set back. */
    void clockWasSet(long byMs) {
        shortSessions.clockWasSet(byMs);
        logs.clockWasSet(byMs);
        links.clockWasSet(byMs);
        replaced.clear();
        for (Session session : sessions.values()) {
            session.activeSinceMs += byMs;
            session.relievedMs += byMs;
            session.followedMs += byMs;
            if (session.heardMs != NEVER) {
                session.heardMs += byMs;
            }
        }
    }

    /** The earliest time at which a session may expire or a relief is due; {@link Long#MAX_VALUE} when none can. */
    long nextExpiryMs() {
        long firstMs = Long.MAX_VALUE;
        for (Map.Entry<Integer, Session> entry : sessions.entrySet()) {
            if (canExpire(entry.getKey(), entry.getValue())) {
                long lastMs =
                        Math.min(endMs(entry.getKey(), entry.getValue()), reliefMs(entry.getKey(), entry.getValue()));
                firstMs = Math.min(firstMs, lastMs + 1);
            }
        }
        return firstMs;
    }
}
