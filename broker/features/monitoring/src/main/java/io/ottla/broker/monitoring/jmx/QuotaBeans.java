package io.ottla.broker.monitoring.jmx;

import io.ottla.broker.net.dispatch.quota.QuotaProbe;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kafka's beans for client quotas, such as {@code kafka.server:type=Produce,user=ann,client-id=shop}. A bean appears with
 * the first use, and expires after an hour without any. Any thread may call the methods.
 */
final class QuotaBeans implements QuotaProbe {
    private static final Logger LOG = LoggerFactory.getLogger(QuotaBeans.class);
    private static final int EXPIRY_TICKS = 3_600 / Ticking.PERIOD_S;

    /** While clients wait for a place, a bean expires as soon as its rates are zero. */
    private static final int CROWDED_EXPIRY_TICKS = 60 / Ticking.PERIOD_S;

    private static final long CROWDED_NS = TimeUnit.MINUTES.toNanos(1);
    private static final double SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int PERCENT = 100;

    /** A client id may have 32 kB, and a bean keeps its name several times. */
    private static final int CLIENT_ID_CHARS_MAX = 255;

    private static final Shape<Use> THROTTLED = new Shape<Use>().with("throttle-time", Use::averageThrottleTimeMs);
    private static final Shape<Use> OF_BYTES = THROTTLED.with("byte-rate", Use::perSecond);
    private static final Shape<Use> OF_TIME =
            THROTTLED.with("request-time", use -> use.perSecond() * PERCENT / SECOND_NS);
    private static final Shape<Use> OF_MUTATIONS =
            THROTTLED.with("mutation-rate", Use::perSecond).with("tokens", Use::tokens);

    private final Registry registry;
    private final Registry.Room room;
    private final long beansMax;
    private final ConcurrentMap<Subject, Use> uses = new ConcurrentHashMap<>();
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private volatile long crowdedUntilNs;

    QuotaBeans(Registry registry, long beansMax) {
        this.registry = registry;
        // A client can invent ids faster than the registry takes beans. So the limit holds for the map of uses.
        this.room = registry.room("clients", Long.MAX_VALUE);
        this.beansMax = beansMax;
        this.crowdedUntilNs = nowNs();
    }

    private long nowNs() {
        return registry.clockNs().getAsLong();
    }

    @Override
    public void used(Subject subject, long amount, int throttleTimeMs) {
        Use use = uses.get(subject);
        if (use != null) {
            use.add(amount, throttleTimeMs);
        } else if (hasRoomFor(subject)) {
            uses.computeIfAbsent(subject, this::show).add(amount, throttleTimeMs);
        }
    }

    @Override
    public void left(Subject subject, double tokens, double perSecond, double tokensMax) {
        Use use = uses.get(subject);
        if (use != null) {
            use.credit = new Credit(tokens, perSecond, tokensMax, nowNs());
        }
    }

    private boolean hasRoomFor(Subject subject) {
        if (uses.size() < beansMax) {
            return subject.clientId().length() <= CLIENT_ID_CHARS_MAX;
        }
        crowdedUntilNs = nowNs() + CROWDED_NS;
        if (!hasWarned.get() && hasWarned.compareAndSet(false, true)) {
            LOG.warn("Some clients have no MBeans for quotas, because the heap is too small for more."
                    + " Raise OTTLA_HEAP or -Xmx");
        }
        return false;
    }

    private Use show(Subject subject) {
        Use use = new Use(subject);
        use.group.add(() -> List.of(beanOf(subject, use)));
        return use;
    }

    private static Bean<?> beanOf(Subject subject, Use use) {
        String keys = key("user", encoded(subject.user())) + key("client-id", subject.clientId());
        return switch (subject.kind()) {
            case PRODUCER_BYTE_RATE -> OF_BYTES.bean("kafka.server:type=Produce" + keys, use);
            case CONSUMER_BYTE_RATE -> OF_BYTES.bean("kafka.server:type=Fetch" + keys, use);
            case REQUEST_PERCENTAGE -> OF_TIME.bean("kafka.server:type=Request" + keys, use);
            case CONTROLLER_MUTATION_RATE -> OF_MUTATIONS.bean("kafka.server:type=ControllerMutation" + keys, use);
            case CONNECTION_CREATION_RATE -> throw new IllegalArgumentException("no user has " + subject.kind());
        };
    }

    private static String key(String name, String value) {
        return value.isEmpty() ? "" : "," + name + "=" + Bean.quoted(value);
    }

    /** Kafka writes a user as in a URL: {@code CN=ann} becomes {@code CN%3Dann}. */
    private static String encoded(String user) {
        return URLEncoder.encode(user, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A");
    }

    private record Credit(double tokens, double perSecond, double tokensMax, long atNs) {}

    /** The source of one bean. */
    private final class Use implements Ticking {
        private final Subject subject;
        private final Registry.Group group = room.newGroup();
        private final LongAdder amount = new LongAdder();
        private final LongAdder throttles = new LongAdder();
        private final LongAdder throttledMs = new LongAdder();
        private final Window recentAmount = new Window(amount::sum, registry.clockNs());
        private final Window recentThrottles = new Window(throttles::sum, registry.clockNs());
        private final Window recentThrottledMs = new Window(throttledMs::sum, registry.clockNs());
        private volatile Credit credit = new Credit(0, 0, 0, 0);
        private volatile boolean isUsedSinceTick;

        /** Owned by the registry's thread. */
        private int idleTicks;

        Use(Subject subject) {
            this.subject = subject;
        }

        void add(long used, int throttleTimeMs) {
            amount.add(used);
            if (throttleTimeMs > 0) {
                throttles.increment();
                throttledMs.add(throttleTimeMs);
            }
            if (!isUsedSinceTick) {
                isUsedSinceTick = true;
            }
        }

        double perSecond() {
            return recentAmount.perSecond();
        }

        /** The average over the throttled requests. As in Kafka, it is NaN if there was none. */
        double averageThrottleTimeMs() {
            long count = recentThrottles.growth();
            return count == 0 ? Double.NaN : (double) recentThrottledMs.growth() / count;
        }

        double tokens() {
            Credit last = credit;
            if (Double.isInfinite(last.perSecond())) {
                return (double) Long.MAX_VALUE;
            }
            return Math.min(last.tokensMax(), last.tokens() + last.perSecond() * (nowNs() - last.atNs()) / SECOND_NS);
        }

        @Override
        public void tick() {
            recentAmount.tick();
            recentThrottles.tick();
            recentThrottledMs.tick();
            idleTicks = isUsedSinceTick ? 0 : idleTicks + 1;
            isUsedSinceTick = false;
            if (idleTicks >= (nowNs() - crowdedUntilNs < 0 ? CROWDED_EXPIRY_TICKS : EXPIRY_TICKS)) {
                // In this order, a new bean of the same name is registered after this one has gone.
                group.remove();
                uses.remove(subject, this);
            }
        }
    }
}
