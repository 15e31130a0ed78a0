package io.ottla.broker.cli.connect;

import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.observe.status.ClusterState;
import io.ottla.broker.observe.status.survey.Entry;
import io.ottla.broker.observe.status.survey.Survey;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ClientClock;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** Surveys a cluster, once or again and again. For use by one thread. */
public final class Surveyor {
    private final Connector connector;
    private final List<PeerAddress> bootstrapServers;

    /** The brokers of the last survey. They stand in while the bootstrap servers restart. */
    private List<PeerAddress> learnt = List.of();

    public Surveyor(ClientSecurity security, List<PeerAddress> bootstrapServers) {
        this.connector = new Connector(security, Survey.ANSWER_TIMEOUT_MS);
        this.bootstrapServers = bootstrapServers;
    }

    /** @throws IOException when no broker answers; the message is for the user */
    public ClusterState survey(Survey.Purpose purpose) throws IOException, InterruptedException {
        Entry entry = firstToAnswer(Stream.concat(bootstrapServers.stream(), learnt.stream())
                .distinct()
                .toList());
        learnt = entry.members().stream().map(Entry.Member::address).toList();
        return new Survey(connector::connect, entry, purpose, ClientClock.REAL).take();
    }

    /** Asks all at once, so that one that hangs costs no time. */
    private Entry firstToAnswer(List<PeerAddress> addresses) throws IOException, InterruptedException {
        Map<PeerAddress, Exception> failures = new ConcurrentHashMap<>();
        List<Callable<Entry>> attempts = addresses.stream()
                .<Callable<Entry>>map(address -> () -> {
                    try (BrokerConnection broker = connector.connect(address)) {
                        return Entry.ask(address, broker);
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
