package io.ottla.controller;

import io.ottla.controller.decide.DecisionRules;
import io.ottla.storage.disk.Disk;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The services that a controller uses: disk, clock, random generator, background threads and rules. The broker passes
 * real ones, tests pass simulated ones.
 *
 * @param clockMs the time, in milliseconds since the epoch
 * @param expiryMs the time by which delegation tokens may be removed; before {@code clockMs} while that is in doubt
 * @param random source of ids and replica placements; used by the controller's thread alone
 * @param background runs tasks that write snapshots
 * @param rules the settings that decisions depend on
 * @param onFatal called on the controller's thread when an error has stopped the controller. For example, the metadata
 *     log is damaged, or its disk has failed
 */
public record ControllerEnvironment(
        Disk disk,
        LongSupplier clockMs,
        LongSupplier expiryMs,
        RandomGenerator random,
        Executor background,
        DecisionRules rules,
        Consumer<Throwable> onFatal) {

    /** An environment whose clock is never in doubt. */
    public ControllerEnvironment(
            Disk disk,
            LongSupplier clockMs,
            RandomGenerator random,
            Executor background,
            DecisionRules rules,
            Consumer<Throwable> onFatal) {
        this(disk, clockMs, clockMs, random, background, rules, onFatal);
    }
}
