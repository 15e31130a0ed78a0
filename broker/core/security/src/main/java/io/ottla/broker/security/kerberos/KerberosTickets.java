package io.ottla.broker.security.kerberos;

import java.io.File;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets the Kerberos tickets with which this node logs in to other nodes, and keeps them for later connections. After
 * 80% of the tickets' life, the next connection starts their renewal in the background. Any thread may use this class,
 * except for I/O loops.
 */
public final class KerberosTickets {
    private static final Logger LOG = LoggerFactory.getLogger(KerberosTickets.class);
    private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule";

    /** The limit for an answer of the Kerberos server. It is shorter than the limit for connecting to another node. */
    private static final int ANSWER_MS = 6_000;

    /** The other node has to prove that it has the key of its service. */
    private static final Map<String, String> BOTH_PROVE = Map.of(Sasl.QOP, "auth", Sasl.SERVER_AUTH, "true");

    private final String principal;
    private final String service;
    private final Configuration configuration;
    private final AtomicBoolean isRenewing = new AtomicBoolean();
    private volatile Held held = new Held(new Subject(), 0, 0);

    /** This node's login at the Kerberos server. The first connection after {@code renewMs} starts its renewal. */
    private record Held(Subject subject, long renewMs, long endMs) {}

    /** A login that has begun. {@code ticket} is its first message. */
    public record Begun(SaslClient client, byte[] ticket) {}

    /** @param service the first component of the other nodes' principals, such as {@code kafka} */
    KerberosTickets(String principal, File keyTab, String service) {
        this(Map.of("useKeyTab", "true", "keyTab", keyTab.getPath(), "principal", principal), service);
    }

    /** @param given the options of Java's login module, such as {@code useTicketCache} */
    public KerberosTickets(Map<String, String> given, String service) {
        this.principal = given.getOrDefault("principal", "the user of the ticket cache");
        this.service = service;
        Map<String, String> options = new HashMap<>(given);
        options.put("doNotPrompt", "true");
        AppConfigurationEntry module = new AppConfigurationEntry(MODULE, LoginModuleControlFlag.REQUIRED, options);
        this.configuration = new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                return new AppConfigurationEntry[] {module};
            }
        };
    }

    /** Begins a login at another node. Waits for the Kerberos server if there is no ticket for that node yet. */
    public Begun begin(String host) throws KerberosFailure {
        String problem = "this node gets no Kerberos ticket for " + service + "/" + host;
        // The JDK may wait for minutes. After the timeout, the thread goes on, and a later login can use the ticket.
        FutureTask<Begun> login = new FutureTask<>(() -> Subject.callAs(subject(), () -> first(host)));
        Thread.ofVirtual().name("ottla-kerberos").start(login);
        try {
            return login.get(ANSWER_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new KerberosFailure(problem, "the Kerberos server does not respond");
        } catch (ExecutionException e) {
            throw new KerberosFailure(problem, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KerberosFailure(problem, e);
        }
    }

    private Begun first(String host) throws SaslException {
        SaslClient client = Sasl.createSaslClient(new String[] {"GSSAPI"}, null, service, host, BOTH_PROVE, null);
        return new Begun(client, client.evaluateChallenge(new byte[0]));
    }

    private Subject subject() throws LoginException {
        long nowMs = System.currentTimeMillis();
        Held last = held;
        if (nowMs >= last.endMs()) {
            last = logIn(nowMs);
            held = last;
        } else if (nowMs >= last.renewMs() && isRenewing.compareAndSet(false, true)) {
            Held old = last;
            Thread.ofVirtual().name("ottla-kerberos").start(() -> renew(old));
        }
        return last.subject();
    }

    private void renew(Held old) {
        long nowMs = System.currentTimeMillis();
        try {
            held = logIn(nowMs);
        } catch (LoginException e) {
            held = new Held(old.subject(), nowMs + (old.endMs() - nowMs) / 5, old.endMs());
            LOG.warn("This node cannot renew its login to Kerberos as {}: {}", principal, KerberosFailure.reason(e));
        } finally {
            isRenewing.set(false);
        }
    }

    private Held logIn(long nowMs) throws LoginException {
        Subject subject = new Subject();
        new LoginContext("KafkaServer", subject, null, configuration).login();
        long endMs = subject.getPrivateCredentials(KerberosTicket.class).stream()
                .mapToLong(ticket -> ticket.getEndTime().toInstant().toEpochMilli())
                .min()
                .orElse(nowMs);
        return new Held(subject, nowMs + (endMs - nowMs) / 5 * 4, endMs);
    }

    @Override
    public String toString() {
        return principal;
    }
}
