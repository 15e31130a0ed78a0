package io.ottla.broker.cli.connect;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.KeptConnections.Dialer;
import io.ottla.broker.peer.client.MissingApiException;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.Quorum;
import io.ottla.broker.status.survey.Entry;
import io.ottla.broker.status.survey.Survey;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Surveys a cluster, once or again and again. For use by one thread.
 *
 * <p>The wait for an answer grows with the time that the steps before have taken. So a starved machine or a slow network
 * delays the verdict, and does not turn into silent brokers.
 */
public final class Surveyor {
    /** Without a first answer there is no verdict, so it gets the most time that a monitor's 5 s allow. */
    private static final int FIRST_ANSWER_TIMEOUT_MS = 4_000;

    private static final int STRETCH = 4;
    private static final int STRETCHED_MAX_MS = 30_000;

    private final Connector connector;
    private final List<PeerAddress> bootstrapServers;
    private final int answerTimeoutMs;
    private final ClientClock clock;

    /** The entry of the last survey. Its brokers stand in while the bootstrap servers restart. */
    private Optional<Entry> last = Optional.empty();

    public Surveyor(ClientSecurity security, List<PeerAddress> bootstrapServers) {
        this(security, bootstrapServers, Survey.ANSWER_TIMEOUT_MS, ClientClock.REAL);
    }

    /** @param answerTimeoutMs the wait for an answer on a quick machine */
    public Surveyor(
            ClientSecurity security, List<PeerAddress> bootstrapServers, int answerTimeoutMs, ClientClock clock) {
        this.connector = new Connector(security);
        this.bootstrapServers = bootstrapServers;
        this.answerTimeoutMs = answerTimeoutMs;
        this.clock = clock;
    }

    /** @throws IOException when no broker answers; the message is for the user */
    public ClusterState survey(Survey.Purpose purpose) throws IOException, InterruptedException {
        List<PeerAddress> addresses = known().toList();
        long beganMs = clock.steadyMs();
        Connector.Route route = connector.route();
        Entry entry = enter(addresses, route, beganMs);
        try {
            ClusterState state = new Survey(dialer(route, answerTimeoutMs, beganMs), entry, purpose, clock).take();
            return surveyAt(betterInformed(state, entry), route, purpose)
                    .filter(other -> other.quorum().filter(Quorum::isActive).isPresent())
                    .orElse(state);
        } catch (MissingApiException tooOld) {
            throw connector.noAnswer(List.of(entry.address()), address -> tooOld);
        } catch (IOException failure) {
            // The first broker may have stopped, or may lose its large answers.
            List<PeerAddress> others =
                    known().filter(address -> !address.equals(entry.address())).toList();
            return surveyAt(others, route, purpose).orElseThrow(() -> failure);
        }
    }

    /**
     * The brokers that may have a controller while the entry has none. An entry that is cut off misses them, whereas they
     * miss nobody, since their controller has fenced the entry.
     */
    static List<PeerAddress> betterInformed(ClusterState state, Entry entry) {
        if (state.quorum().map(Quorum::isActive).orElse(true)) {
            return List.of();
        }
        Set<Integer> ids = state.brokers().stream()
                .filter(one -> one.isRunning() && !one.shows(Sign.Type.UNREACHED))
                .map(ClusterState.Broker::id)
                .filter(id -> !state.missing(id).isEmpty())
                .collect(Collectors.toSet());
        return entry.members().stream()
                .filter(member -> ids.contains(member.id()))
                .map(Entry.Member::address)
                .toList();
    }

    /** Begins again at one of these brokers. */
    private Optional<ClusterState> surveyAt(List<PeerAddress> others, Connector.Route route, Survey.Purpose purpose)
            throws InterruptedException {
        if (others.isEmpty()) {
            return Optional.empty();
        }
        try {
            long beganMs = clock.steadyMs();
            Entry entry = enter(others, route, beganMs);
            return Optional.of(new Survey(dialer(route, answerTimeoutMs, beganMs), entry, purpose, clock).take());
        } catch (IOException failsToo) {
            return Optional.empty();
        }
    }

    private Stream<PeerAddress> known() {
        Stream<PeerAddress> learnt =
                last.stream().flatMap(entry -> entry.members().stream()).map(Entry.Member::address);
        return Stream.concat(bootstrapServers.stream(), learnt).distinct();
    }

    private Entry enter(List<PeerAddress> addresses, Connector.Route route, long beganMs)
            throws IOException, InterruptedException {
        Entry entry =
                firstToAnswer(addresses, dialer(route, Math.max(answerTimeoutMs, FIRST_ANSWER_TIMEOUT_MS), beganMs));
        last = Optional.of(entry);
        return entry;
    }

    /** Another cluster may have taken the address of a stopped broker, even one that the user has named. */
    private Entry ofSameCluster(Entry entry) throws IOException {
        if (last.filter(known -> !known.clusterId().equals(entry.clusterId())).isPresent()) {
            throw new OtherClusterException();
        }
        return entry;
    }

    private Dialer dialer(Connector.Route route, int leastTimeoutMs, long beganMs) {
        int stretchedMs = (int) Math.min(STRETCH * (clock.steadyMs() - beganMs), STRETCHED_MAX_MS);
        return address -> route.connect(address, Math.max(leastTimeoutMs, stretchedMs));
    }

    /** Asks all at once, so that one that hangs costs no time. */
    private Entry firstToAnswer(List<PeerAddress> addresses, Dialer dialer) throws IOException, InterruptedException {
        Map<PeerAddress, Exception> failures = new ConcurrentHashMap<>();
        List<Callable<Entry>> attempts = addresses.stream()
                .<Callable<Entry>>map(address -> () -> {
                    try (BrokerConnection broker = dialer.connect(address)) {
                        return ofSameCluster(Entry.ask(address, broker));
                    } catch (IOException | RuntimeException e) {
                        failures.put(address, e);
                        throw e;
                    }
                })
                .toList();
        // The losers are interrupted, which closes the socket of a virtual thread.
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return threads.invokeAny(attempts);
        } catch (ExecutionException e) {
            // This exception has only the last failure, and a timeout there would hide a refused login.
            throw connector.noAnswer(addresses, address -> failures.getOrDefault(address, e));
        }
    }
}
