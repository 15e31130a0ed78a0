package io.ottla.broker.cli.manage;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Topics;
import io.ottla.wire.message.MetadataResponse.MetadataResponseBroker;
import java.io.IOException;
import java.util.List;

/**
 * Waits until each running broker shows a change. The controller responds before the brokers have the change, so a
 * client that starts right after the command could otherwise meet the former state.
 */
final class Confirmation {
    private static final long TIMEOUT_MS = 20_000;

    private final CommandClient client;
    private final ClientClock clock;
    private final Outcome outcome;
    private final List<MetadataResponseBroker> running;

    /** Asks one broker if it shows the change. */
    interface Check {
        boolean holdsAt(BrokerCalls broker, PeerAddress address) throws IOException;
    }

    /** Lists the brokers, so create it before a change that may end the user's login. */
    Confirmation(CommandClient client, ClientClock clock, Outcome outcome) throws IOException {
        this.client = client;
        this.clock = clock;
        this.outcome = outcome;
        this.running = Topics.none(client).brokers();
    }

    /**
     * A broker that stays behind is a problem. A broker that cannot be asked gets a note, since it may have just stopped.
     *
     * @param change completes "does not show", such as {@code the new ACLs}
     */
    void await(String change, Check check) throws InterruptedException {
        Patience patience = new Patience(clock, TIMEOUT_MS);
        for (MetadataResponseBroker broker : running) {
            BrokerCalls calls = client.impatient().preferring(broker.nodeId());
            try {
                while (!check.holdsAt(calls, new PeerAddress(broker.host(), broker.port()))) {
                    if (patience.isOver()) {
                        outcome.problem("after " + TIMEOUT_MS / 1_000 + " s, broker " + broker.nodeId()
                                + " does not show " + change + "; see 'ottla status'");
                        break;
                    }
                    patience.pause();
                }
            } catch (IOException e) {
                outcome.note(
                        "could not check that broker " + broker.nodeId() + " shows " + change + ": " + e.getMessage());
            }
        }
    }
}
