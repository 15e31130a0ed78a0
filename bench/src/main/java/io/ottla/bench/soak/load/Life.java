package io.ottla.bench.soak.load;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** The time of one set of clients of an application. */
final class Life {
    private final Application application;
    private final String client;
    private final BooleanSupplier goesOn;
    private final RandomGenerator random;

    Life(Application application, String client, BooleanSupplier goesOn, RandomGenerator random) {
        this.application = application;
        this.client = client;
        this.goesOn = goesOn;
        this.random = random;
    }

    /** Waits between two steps, which sets the load. Returns false if the life is over. */
    boolean goesOnAfter(long pauseMs) throws InterruptedException {
        Thread.sleep(pauseMs * application.slowdown());
        return goesOn.getAsBoolean();
    }

    /** Tells that the cluster has done something for the application. Any thread may call it. */
    void progressed() {
        application.progressed();
    }

    /** The name that stays from life to life. */
    String application() {
        return application.name();
    }

    /** The name of this life's clients, in the history and at the brokers. */
    String client() {
        return client;
    }

    RandomGenerator random() {
        return random;
    }

    boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
