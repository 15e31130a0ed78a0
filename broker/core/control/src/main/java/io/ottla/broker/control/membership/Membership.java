package io.ottla.broker.control.membership;

import io.ottla.broker.control.link.BrokerCommands;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.shard.Timers;
import io.ottla.controller.CommandReply;
import io.ottla.controller.Metadata;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.BrokerHeartbeat;
import io.ottla.controller.decide.Reach;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers the broker with the controller, and then sends heartbeats. The heartbeats also report failed data folders,
 * and cordoned ones, which get no new replicas. Owned by a shard. In a cluster, that shard has no partitions, so neither
 * a disk nor clients delay a heartbeat. Other threads may call the public methods.
 *
 * <pre>
 *   UNKNOWN -> FENCED   the controller has registered it
 *   FENCED  -> ACTIVE   its logs are open, and the controller has seen that it reads the metadata log
 *   ACTIVE  -> FENCED   the controller has not heard from it for too long, or a disk hangs ({@link HungDisks})
 *   FENCED  -> UNKNOWN  the controller has lost or replaced the registration; the broker registers again
 *   ACTIVE  -> UNKNOWN  the controller has lost or replaced the registration; the broker registers again
 *   any     -> LEAVING  the broker wants to stop; the controller moves its leaderships to others
 *   LEAVING -> GONE     the controller allows the stop, or has no registration of the broker
 * </pre>
 */
public final class Membership {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    private static final int NORMAL = 1;

    /** While the broker waits for the controller, the interval is this many times shorter. */
    private static final int FAST = 20;

    /** The controller counts as silent when the answer to a heartbeat takes longer. */
    private static final int ANSWER_MS = 2_000;

    /** After these refusals of its registration, a starting broker tries again. */
    private static final Set<ErrorCode> MAY_PASS = EnumSet.of(
            ErrorCode.DUPLICATE_BROKER_REGISTRATION,
            ErrorCode.REQUEST_TIMED_OUT,
            ErrorCode.CLUSTER_AUTHORIZATION_FAILED);

    private static final String SAME_ID = "another broker with this id is running, or was until a few seconds ago. Each"
            + " broker needs a node.id of its own";

    private static final String NO_RIGHT = "this node's user has no right to the cluster. Add it to super.users in the"
            + " settings of the controllers, or allow it ClusterAction by an ACL";

    private static final String NO_CONTROLLER =
            "no active controller responds. Most of the controllers must run and reach each other. Until then, topics"
                    + " stay as they are, and partitions whose leader has ended get no new one";

    /** Refusals of a heartbeat after which the broker registers again. Kafka's brokers repeat the heartbeat instead. */
    private static final Set<ErrorCode> IS_UNKNOWN =
            EnumSet.of(ErrorCode.STALE_BROKER_EPOCH, ErrorCode.BROKER_ID_NOT_REGISTERED);

    private final Shard owner;
    private final Metadata metadata;
    private final BrokerCommands controller;
    private final Introduction introduction;
    private final Supplier<List<Uuid>> cordonedLogDirs;
    private final int intervalMs;
    private final CompletableFuture<Void> hasEpoch = new CompletableFuture<>();
    private final CompletableFuture<Void> active = new CompletableFuture<>();
    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    private final Set<Uuid> offlineLogDirs = new LinkedHashSet<>();
    private volatile long epoch = -1;
    private CompletableFuture<Void> ready;
    private boolean isRegistering;
    /** The last refusal; null after a success. A repeated refusal is logged only once. */
    private ApiError lastRefusal;

    private Timers.Timer next;
    private boolean leaving;
    private boolean isBeatOpen;
    private boolean isBeatDue;
    private boolean isWithdrawn;
    private Reach reach = Reach.UNTOLD;
    private volatile boolean fenced = true;
    private volatile long heardMs;

    /**
     * @param cordonedLogDirs returns the ids of the data folders that get no new replicas
     * @param intervalMs the time between the answer to a heartbeat and the next heartbeat
     */
    public Membership(
            Shard owner,
            Metadata metadata,
            BrokerCommands controller,
            Introduction introduction,
            Supplier<List<Uuid>> cordonedLogDirs,
            int intervalMs) {
        this.owner = owner;
        this.metadata = metadata;
        this.controller = controller;
        this.introduction = introduction;
        this.cordonedLogDirs = cordonedLogDirs;
        this.intervalMs = intervalMs;
    }

    /** The broker epoch that the controller has assigned; -1 before the first registration. Called from any thread. */
    public long epoch() {
        return epoch;
    }

    /**
     * True if the controller's last answer was that the broker is fenced. Also true before the first answer. Called
     * from any thread.
     */
    public boolean isFenced() {
        return fenced;
    }

    /** When the controller last accepted a heartbeat, in ms since 1970; 0 if it has not yet. Called from any thread. */
    public long heardMs() {
        return heardMs;
    }

    /**
     * Registers the broker. Called once, from any thread. The result completes when clients may be served, and fails if
     * the controller refuses the broker for good.
     */
    public CompletableFuture<Void> join() {
        return join(CompletableFuture.completedFuture(null));
    }

    /**
     * Registers a broker that is still opening its logs. The broker stays fenced until {@code logsOpen} completes.
     * Until then, other brokers lead its partitions. Otherwise like {@link #join()}.
     */
    public CompletableFuture<Void> join(CompletableFuture<Void> logsOpen) {
        ready = logsOpen;
        register();
        if (!logsOpen.isDone()) {
            CompletableFuture<Void> unused = logsOpen.thenRun(() -> owner.sendEvenIfFull(turn -> beatNow()));
        }
        return active;
    }

    /** Completes when the broker has an {@link #epoch}. Fails like {@link #join()}. Called from any thread. */
    public CompletableFuture<Void> registration() {
        return hasEpoch.applyToEither(active, done -> null);
    }

    private void register() {
        isRegistering = true;
        controller.register(
                introduction.command(metadata.image().clusterId()),
                onOwner(this::registered, this::registrationRefused));
    }

    private void registered(ShardTurn turn, long assigned) {
        isRegistering = false;
        lastRefusal = null;
        epoch = assigned;
        hasEpoch.complete(null);
        beat();
    }

    /**
     * Tries again after a pause if the refusal may be temporary. For example, the controller may not know yet that the
     * broker has restarted. After any other refusal, the start fails. A broker that was active before always tries
     * again.
     */
    private void registrationRefused(ShardTurn turn, ApiError error) {
        if (leaving) {
            gone.complete(null);
        } else if (active.isDone() || MAY_PASS.contains(error.code())) {
            if (!error.equals(lastRefusal)) {
                LOG.warn("The controller has not registered broker {} yet: {}", introduction.brokerId(), reason(error));
                lastRefusal = error;
            }
            callLater(turn, NORMAL, this::register);
        } else {
            active.completeExceptionally(new IllegalStateException("the controller refused the broker: " + error));
        }
    }

    private static String reason(ApiError error) {
        if (error.code() == ErrorCode.REQUEST_TIMED_OUT) {
            return NO_CONTROLLER;
        }
        if (error.code() == ErrorCode.CLUSTER_AUTHORIZATION_FAILED) {
            return NO_RIGHT;
        }
        return error.code() == ErrorCode.DUPLICATE_BROKER_REGISTRATION ? SAME_ID : error.toString();
    }

    /**
     * Tells the controller that the broker wants to stop. Called from any thread. Completes when the broker may stop.
     */
    public CompletableFuture<Void> leave() {
        owner.sendEvenIfFull(turn -> {
            leaving = true;
            if (epoch < 0) {
                gone.complete(null);
            } else {
                beatNow();
            }
        });
        return gone;
    }

    /** Reports a failed data folder to the controller. Called from any thread. */
    public void logDirFailed(Uuid directoryId) {
        owner.sendEvenIfFull(turn -> {
            offlineLogDirs.add(directoryId);
            beatNow();
        });
    }

    /** Reports at once which data folders get no new replicas, since that may have changed. Called from any thread. */
    public void logDirsConfigured() {
        owner.sendEvenIfFull(turn -> beatNow());
    }

    /**
     * Sends a heartbeat at once when another broker shuts down. The other broker waits until the heartbeats of all
     * brokers show that they know the new leaders. Called on the controller's thread.
     */
    public void clusterChanged(ClusterImage now, ImageDelta delta) {
        for (int id : delta.topics().isEmpty()
                ? delta.brokers()
                : now.nodes().brokers().keySet()) {
            BrokerRegistration other = now.nodes().broker(id);
            if (id != introduction.brokerId() && other != null && other.isHandingOver()) {
                owner.sendEvenIfFull(turn -> beatNow());
                return;
            }
        }
    }

    /** Asks the controller to fence the broker, or to let it serve again. */
    void wantFence(boolean isWanted) {
        if (isWithdrawn != isWanted) {
            isWithdrawn = isWanted;
            beatNow();
        }
    }

    /** Reports which brokers this one reaches. Called on the owner. */
    public void reaches(Reach brokers) {
        reach = brokers;
        beatNow();
    }

    private boolean wantsFence() {
        return isWithdrawn || !ready.isDone();
    }

    /** False while no controller answers. */
    boolean isHeard(long nowMs) {
        return nowMs - heardMs <= (long) intervalMs + ANSWER_MS;
    }

    private void beatNow() {
        if (epoch >= 0 && !isRegistering) {
            beat();
        }
    }

    /** Sends one heartbeat at a time. Otherwise, a retried one could arrive last, and fence the broker again. */
    private void beat() {
        isBeatDue = isBeatOpen;
        if (gone.isDone() || isBeatOpen) {
            return;
        }
        isBeatOpen = true;
        BrokerHeartbeat heartbeat = new BrokerHeartbeat(
                introduction.brokerId(),
                epoch,
                metadata.image().applied().offset(),
                wantsFence(),
                leaving,
                List.copyOf(offlineLogDirs),
                Optional.of(cordonedLogDirs.get()),
                reach);
        controller.heartbeat(
                heartbeat,
                onOwner(
                        endingBeat(this::heard),
                        endingBeat((turn, error) -> refused(turn, heartbeat.brokerEpoch(), error))));
    }

    private <T> Step<T> endingBeat(Step<T> reader) {
        return (turn, answer) -> {
            isBeatOpen = false;
            reader.take(turn, answer);
            if (isBeatDue) {
                beatNow();
            }
        };
    }

    private void heard(ShardTurn turn, BrokerHeartbeat.Reply reply) {
        if (isRegistering) {
            return;
        }
        lastRefusal = null;
        heardMs = turn.nowMs();
        if (fenced != reply.fenced()) {
            fenced = reply.fenced();
            if (!leaving) {
                LOG.info("Broker {} is {}", introduction.brokerId(), fenced ? "fenced" : "active");
            }
        }
        if (!fenced) {
            active.complete(null);
        }
        if (leaving && reply.shouldShutDown()) {
            gone.complete(null);
            return;
        }
        if (!leaving && isRegisteredWithoutDirs()) {
            register();
        } else {
            boolean isWaiting = leaving || (fenced && !wantsFence());
            callLater(turn, isWaiting ? FAST : NORMAL, this::beat);
        }
    }

    /** True if the broker registered before {@code metadata.version} supported data folders. */
    private boolean isRegisteredWithoutDirs() {
        ClusterImage image = metadata.image();
        BrokerRegistration known = image.nodes().broker(introduction.brokerId());
        return known != null
                && known.epoch() == epoch
                && known.directories().isEmpty()
                && image.metadataVersion().hasDirectoryAssignment();
    }

    private void refused(ShardTurn turn, long sentEpoch, ApiError error) {
        if (isRegistering || sentEpoch != epoch || gone.isDone()) {
            return;
        }
        if (!error.equals(lastRefusal)) {
            LOG.warn(
                    "The controller has not taken a heartbeat of broker {}: {}",
                    introduction.brokerId(),
                    reason(error));
            lastRefusal = error;
        }
        if (error.code() == ErrorCode.CLUSTER_AUTHORIZATION_FAILED) {
            callLater(turn, NORMAL, this::beat);
        } else if (error.code() == ErrorCode.REQUEST_TIMED_OUT) {
            callLater(turn, FAST, this::beat);
        } else if (leaving) {
            gone.complete(null);
        } else if (IS_UNKNOWN.contains(error.code())) {
            register();
        } else if (active.isDone()) {
            callLater(turn, NORMAL, this::beat);
        } else {
            active.completeExceptionally(new IllegalStateException("the controller refused the broker: " + error));
        }
    }

    /** Schedules a registration or a heartbeat. Cancels the previous schedule. */
    private void callLater(ShardTurn turn, int speed, Runnable message) {
        if (next != null) {
            next.cancel();
        }
        next = turn.timers().at(turn.nowMs() + intervalMs / speed, nowMs -> message.run());
    }

    private interface Step<T> {
        void take(ShardTurn turn, T value);
    }

    private <R> CommandReply<R> onOwner(Step<R> done, Step<ApiError> refused) {
        return new CommandReply<>() {
            @Override
            public void done(R reply) {
                owner.sendEvenIfFull(turn -> done.take(turn, reply));
            }

            @Override
            public void refused(ApiError error) {
                owner.sendEvenIfFull(turn -> refused.take(turn, error));
            }
        };
    }
}
