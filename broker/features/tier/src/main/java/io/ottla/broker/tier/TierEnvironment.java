package io.ottla.broker.tier;

import io.ottla.broker.shard.Pool;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.ReadRoom;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The parts of the machine that tiered storage uses.
 *
 * @param pools starts a pool with this name
 * @param steadyMs a clock that never jumps
 * @param room bounds what is being read from the store
 * @param budget counts the listings that stay in the heap
 */
public record TierEnvironment(
        ObjectStore store,
        Function<String, Pool> pools,
        LongSupplier steadyMs,
        RandomGenerator random,
        ReadRoom room,
        StateBudget budget) {}
