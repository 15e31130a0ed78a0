package io.ottla.broker.control.balance;

import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import java.io.IOException;
import java.util.List;

/** Sends requests to brokers, and waits for the answers. */
public interface AdminCalls {
    /**
     * Returns the answer of one of these brokers.
     *
     * @throws IOException when there is none; the message is for the user
     */
    <R> R ask(List<PeerAddress> anyOf, PeerCall<R> call) throws IOException;

    /** Tells the user how to mend a lack of rights. */
    String adviceOnRights();
}
