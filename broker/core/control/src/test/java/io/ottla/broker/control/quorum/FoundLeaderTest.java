package io.ottla.broker.control.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.PeerAddress;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Tests that the newest address of the leader is kept while another thread forgets an older one. */
class FoundLeaderTest {
    private static final PeerAddress OLD = new PeerAddress("old", 1);
    private static final int ROUNDS = 1_000_000;

    @Test
    void forgettingAnAddressKeepsOneThatIsNotedMeanwhile() throws InterruptedException {
        FoundLeader leader = new FoundLeader();
        AtomicBoolean done = new AtomicBoolean();
        Thread forgetting = new Thread(() -> {
            while (!done.get()) {
                leader.forget(OLD);
            }
        });
        forgetting.start();
        int lost = 0;
        for (int round = 0; round < ROUNDS; round++) {
            leader.note(1, OLD.host(), OLD.port());
            leader.note(2, "new", 2);
            lost += leader.addressOf(2).isEmpty() ? 1 : 0;
        }
        done.set(true);
        forgetting.join();

        assertThat(lost).isZero();
    }
}
