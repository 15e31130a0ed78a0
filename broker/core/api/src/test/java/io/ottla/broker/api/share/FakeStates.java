package io.ottla.broker.api.share;

import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.broker.data.share.state.StateSummary;
import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/** The stored state of share partitions, for tests. It answers at once, unless the test holds its answers back. */
final class FakeStates implements ShareStates {
    final List<StateWrite> writes = new ArrayList<>();
    final List<Integer> readEpochs = new ArrayList<>();

    /** What each read returns. */
    ShareState stored = new ShareState(1, 0, List.of());

    ErrorCode error = ErrorCode.NONE;

    private final Queue<Runnable> answers = new ArrayDeque<>();
    private boolean holds;

    void hold() {
        holds = true;
    }

    void letGo() {
        holds = false;
        while (!answers.isEmpty()) {
            answers.remove().run();
        }
    }

    private <T> void answer(T value, Consumer<StateAnswer<T>> then) {
        answers.add(() -> then.accept(error == ErrorCode.NONE ? StateAnswer.of(value) : StateAnswer.failed(error)));
        if (!holds) {
            letGo();
        }
    }

    @Override
    public void read(SharePartitionKey key, int leaderEpoch, Consumer<StateAnswer<ShareState>> then) {
        readEpochs.add(leaderEpoch);
        answer(stored, then);
    }

    @Override
    public void write(SharePartitionKey key, StateWrite write, Consumer<StateAnswer<Void>> then) {
        writes.add(write);
        answer(null, then);
    }

    @Override
    public void initialize(SharePartitionKey key, int stateEpoch, long startOffset, Consumer<StateAnswer<Void>> then) {
        throw new AssertionError("a leader initializes no state");
    }

    @Override
    public void delete(SharePartitionKey key, Consumer<StateAnswer<Void>> then) {
        throw new AssertionError("a leader deletes no state");
    }

    @Override
    public void summary(SharePartitionKey key, Consumer<StateAnswer<StateSummary>> then) {
        long startOffset = writes.stream().mapToLong(StateWrite::startOffset).reduce(stored.startOffset(), Math::max);
        answer(new StateSummary(stored.stateEpoch(), 0, startOffset, 0), then);
    }
}
