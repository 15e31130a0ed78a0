package io.ottla.broker.monitoring.jmx;

/** A source of values that age. It ticks while its bean is registered. */
interface Ticking {
    int PERIOD_S = 5;

    /** Called once in each period, on the registry's thread. */
    void tick();
}
