package io.ottla.broker.control.clock;

import java.util.function.Consumer;

/** The nodes whose clocks a broker compares with its own. */
@FunctionalInterface
public interface Witnesses {
    /** For a node that no other can join. */
    Witnesses NONE = then -> then.accept(Testimony.NOBODY);

    /** Asks them. Any thread may call {@code then}, once, and even before this method returns. */
    void ask(Consumer<Testimony> then);

    /** False while this broker does not know whom to ask, as during the recovery of its logs. */
    default boolean areKnown() {
        return true;
    }
}
