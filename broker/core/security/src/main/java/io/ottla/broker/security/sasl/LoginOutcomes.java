package io.ottla.broker.security.sasl;

import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.Exchange;
import io.ottla.broker.refusal.Cause;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the logins at one listener, and logs the refused ones, at most one a second. Any thread may use it. */
final class LoginOutcomes {
    private static final Logger LOG = LoggerFactory.getLogger(LoginOutcomes.class);
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final String REFUSED = "logins_refused_total";

    /** One label for all names that {@link #refusedMechanism} counts, since clients can make up any number of them. */
    private static final String OTHER = "(other)";

    /** The form of a mechanism's name (RFC 4422), in either letter case. Any other text stays out of the log. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,20}");

    private final AtomicLong lastNs = new AtomicLong(System.nanoTime() - PAUSE_NS);
    private final AtomicLong unlogged = new AtomicLong();
    private final Map<SaslMechanism, Counter> accepted = new EnumMap<>(SaslMechanism.class);
    private final Map<SaslMechanism, Counter> refused = new EnumMap<>(SaslMechanism.class);
    private final Counter withoutMechanism;

    LoginOutcomes(Metrics metrics, String listener, Iterable<SaslMechanism> mechanisms) {
        for (SaslMechanism mechanism : mechanisms) {
            accepted.put(mechanism, counter(metrics, "logins_accepted_total", listener, mechanism.saslName()));
            refused.put(mechanism, counter(metrics, REFUSED, listener, mechanism.saslName()));
        }
        withoutMechanism = counter(metrics, REFUSED, listener, OTHER);
    }

    private static Counter counter(Metrics metrics, String name, String listener, String mechanism) {
        return metrics.counter(new MetricName(name, Map.of("listener", listener, "mechanism", mechanism)));
    }

    void accepted(SaslMechanism mechanism) {
        accepted.get(mechanism).increment();
    }

    /** @param why the reason for the log line; it must not contain secrets */
    void refused(SaslMechanism mechanism, ConnectionInfo client, String why) {
        refused.get(mechanism).increment();
        log(client, why);
    }

    /** As the other method, and enters the client into the node's record of refusals. */
    void refused(SaslMechanism mechanism, Exchange exchange, String why) {
        refused(mechanism, exchange.connection(), why);
        exchange.refuseLogin(Cause.LOGIN_FAILED, why);
    }

    /** Notes that a client asked for a mechanism that it cannot use. */
    void refusedMechanism(Exchange exchange, String asked) {
        withoutMechanism.increment();
        String why = describe(asked, refused.keySet());
        log(exchange.connection(), why);
        exchange.refuseLogin(Cause.LOGIN_MECHANISM, why);
    }

    static String describe(String asked, Collection<SaslMechanism> offered) {
        if (SaslMechanism.named(asked).filter(offered::contains).isPresent()) {
            return "it asked for " + asked + ", but used another mechanism in its first login";
        }
        return "it asked for " + (NAME.matcher(asked).matches() ? asked : "an unknown mechanism")
                + ", but the listener has only "
                + offered.stream().map(SaslMechanism::saslName).collect(Collectors.joining(", "));
    }

    private void log(ConnectionInfo client, String why) {
        long nowNs = System.nanoTime();
        long last = lastNs.get();
        if (nowNs - last < PAUSE_NS || !lastNs.compareAndSet(last, nowNs)) {
            unlogged.incrementAndGet();
            return;
        }
        long others = unlogged.getAndSet(0);
        String more = others == 0 ? "" : ", and " + others + " other refusals since the last such line";
        LOG.info("Refused the login of {}: {}{}", client, why, more);
    }
}
