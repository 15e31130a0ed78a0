package io.ottla.bench.soak.load;

/** The work of an application. Its constructor creates its topics, and names the work that it counts. */
interface Workload {
    /** Makes clients, works while the life goes on, and closes them. After an exception, a new life begins. */
    void live(Life life) throws Exception;

    /** Does the last work of an application, once the faults and all lives have ended. */
    default void finish() {}
}
