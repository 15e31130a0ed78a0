package io.ottla.broker.peer;

import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Sends requests to other nodes, over one connection to each. The connection is made for the first request, and again
 * after it was lost. Any thread may call it; the event loop owns all state.
 *
 * <p>A node answers the requests of a connection in their order, so a fetch that waits for records holds up the
 * requests behind it. Give such fetches their own {@code Peers}.
 *
 * <p>A failed request is never sent again here. The node may have processed it already, so the caller decides.
 */
public final class Peers implements PeerCalls {
    private final SocketLoop loop;
    private final PeerSettings settings;
    private final RandomGenerator random;
    private final PeerSocket.HostNames names;

    /** Used on the event loop only. */
    private final Map<PeerAddress, PeerLink> links = new HashMap<>();

    private boolean isClosed;

    /** @param loop does all the work. It must run NIO channels, and is not ended by {@link #close} */
    public Peers(EventLoop loop, PeerSettings settings, RandomGenerator random) {
        this(new SocketLoop(loop), settings, random, InetAddress::getAllByName);
    }

    Peers(SocketLoop loop, PeerSettings settings, RandomGenerator random, PeerSocket.HostNames names) {
        this.loop = loop;
        this.settings = settings;
        this.random = random;
        this.names = names;
    }

    /** {@inheritDoc} The outcome is reported on the event loop, or on the caller's thread if the loop has ended. */
    @Override
    public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
        int bytes = call.requestBytes();
        try {
            loop.execute(() -> linkTo(node).call(call, bytes, then));
        } catch (RejectedExecutionException ended) {
            then.accept(new Outcome.Closed<>());
        }
    }

    @Override
    public void lookAgain(PeerAddress node) {
        try {
            loop.execute(() -> linkTo(node).lookAgain());
        } catch (RejectedExecutionException ended) {
            // No connection is left to replace.
        }
    }

    /** Closes all connections soon. Each pending call gets the outcome {@link Outcome.Closed}. */
    @Override
    public void close() {
        try {
            loop.execute(() -> {
                isClosed = true;
                links.values().forEach(PeerLink::close);
            });
        } catch (RejectedExecutionException ended) {
            // The end of the loop has closed the connections.
        }
    }

    private PeerLink linkTo(PeerAddress node) {
        return links.computeIfAbsent(node, address -> {
            PeerSettings own = settings.withLogin(settings.login().map(login -> login.at(address.host())));
            PeerLink link = new PeerLink(address, new PeerConnection(address, own, random), loop, names, own);
            if (isClosed) {
                link.close();
            }
            return link;
        });
    }
}
