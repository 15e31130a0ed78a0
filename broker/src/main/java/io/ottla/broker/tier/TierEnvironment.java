package io.ottla.broker.tier;

import io.ottla.broker.shard.Pool;
import io.ottla.storage.object.ObjectStore;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The parts of the machine that tiered storage uses.
 *
 * @param pools starts a pool with this name
 * @param steadyMs a clock that never jumps
 */
public record TierEnvironment(
        ObjectStore store, Function<String, Pool> pools, LongSupplier steadyMs, RandomGenerator random) {}
