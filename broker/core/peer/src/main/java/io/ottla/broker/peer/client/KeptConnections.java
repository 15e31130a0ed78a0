package io.ottla.broker.peer.client;

import io.ottla.broker.peer.PeerAddress;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Keeps one connection to each address, and learns the brokers' addresses from the answers. For use by one thread. Only
 * requests to different addresses may overlap, if none of them is Metadata.
 */
public final class KeptConnections implements AutoCloseable {
    private final Dialer dialer;
    private final Map<PeerAddress, BrokerConnection> open = Collections.synchronizedMap(new LinkedHashMap<>());
    private final Map<Integer, PeerAddress> running = new TreeMap<>();

    /** Connects, with the user's TLS and login. */
    public interface Dialer extends OpenBroker.Dialer {
        @Override
        BrokerConnection connect(PeerAddress address) throws IOException;
    }

    public KeptConnections(Dialer dialer) {
        this.dialer = dialer;
    }

    /** The address of a broker in the last answer to Metadata. */
    public PeerAddress addressOf(int brokerId) throws IOException {
        if (!running.containsKey(brokerId)) {
            throw new IOException("broker " + brokerId + " is not running");
        }
        return running.get(brokerId);
    }

    public Collection<PeerAddress> running() {
        return Collections.unmodifiableCollection(running.values());
    }

    /** The addresses with a connection, the oldest first. */
    public List<PeerAddress> connected() {
        return List.copyOf(open.keySet());
    }

    public ApiMessage send(PeerAddress address, BrokerCalls.Call call) throws IOException {
        return send(address, call, connection -> connection.send(BrokerCalls.ANY, call));
    }

    /** @throws SkippedAnswerException if the answer has more than {@code bytes} */
    ApiMessage sendSkippingAbove(long bytes, PeerAddress address, BrokerCalls.Call call) throws IOException {
        return send(address, call, connection -> connection.sendSkippingAbove(bytes, call));
    }

    private interface Sending {
        ApiMessage over(BrokerConnection connection) throws IOException;
    }

    private ApiMessage send(PeerAddress address, BrokerCalls.Call call, Sending sending) throws IOException {
        boolean isKept = open.containsKey(address);
        if (!isKept) {
            open.put(address, dialer.connect(address));
        }
        try {
            ApiMessage answer = sending.over(open.get(address));
            if (answer instanceof MetadataResponse metadata) {
                learn(metadata);
            }
            return answer;
        } catch (SkippedAnswerException large) {
            throw large;
        } catch (IOException | MalformedMessage broken) {
            open.remove(address).close();
            // A broker may close an idle connection. One that hangs would only cost the timeout again.
            if (isKept && call.mayRepeat() && !(broken instanceof SocketTimeoutException)) {
                return send(address, call, sending);
            }
            throw broken;
        }
    }

    private void learn(MetadataResponse metadata) {
        List<PeerAddress> former = List.copyOf(running.values());
        running.clear();
        metadata.brokers().forEach(each -> running.put(each.nodeId(), new PeerAddress(each.host(), each.port())));
        for (PeerAddress address : former) {
            if (open.containsKey(address) && !running.containsValue(address)) {
                open.remove(address).close();
            }
        }
    }

    @Override
    public void close() {
        giveUp((_, connection) -> connection.close());
    }

    /** Passes all connections on. A later request connects again. */
    void giveUp(BiConsumer<PeerAddress, BrokerConnection> receiver) {
        open.forEach(receiver);
        open.clear();
    }
}
