package io.ottla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests calls to brokers that never answer. */
class CallsUntilFencedTest {
    private final List<Integer> fenced = new ArrayList<>();
    private final List<String> outcomes = new ArrayList<>();
    private final CallsUntilFenced calls = new CallsUntilFenced(new SilentBrokers(), fenced::contains);

    private void call(int id) {
        calls.call(
                new PeerAddress("cluster", id, "localhost", 9092), null, outcome -> outcomes.add(id + " " + outcome));
    }

    @Test
    void aFenceEndsTheCallsToThatBrokerOnce() {
        call(2);
        call(3);
        fenced.add(3);
        calls.brokersChanged();
        calls.close();

        assertThat(outcomes).containsExactly("3 TimedOut[]", "2 Closed[]");
    }

    @Test
    void aCallJustAfterTheFenceEndsToo() {
        fenced.add(3);
        call(3);

        assertThat(outcomes).containsExactly("3 TimedOut[]");
    }

    private static final class SilentBrokers implements PeerCalls {
        private final List<Runnable> onClose = new ArrayList<>();

        @Override
        public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
            onClose.add(() -> then.accept(new Outcome.Closed<>()));
        }

        @Override
        public void lookAgain(PeerAddress node) {}

        @Override
        public void close() {
            onClose.forEach(Runnable::run);
        }
    }
}
