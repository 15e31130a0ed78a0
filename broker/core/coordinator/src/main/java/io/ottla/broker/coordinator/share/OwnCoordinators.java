package io.ottla.broker.coordinator.share;

import io.ottla.broker.data.share.state.StateAnswer;
import java.util.function.Consumer;

/** Takes requests to the share coordinators of this broker, from any thread. */
public interface OwnCoordinators {
    /** @param then gets one answer, on any thread; {@code NOT_COORDINATOR} if another broker has the state */
    <T> void ask(StateCommand.Request<T> request, Consumer<StateAnswer<T>> then);
}
