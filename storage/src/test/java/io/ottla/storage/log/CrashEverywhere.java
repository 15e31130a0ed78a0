package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.testkit.Seeds;

/**
 * Runs a scenario once for each of its operations that change the disk. Each run crashes in that operation, restarts,
 * goes on, and crashes a second time.
 *
 * @param scenarios creates the scenario for a seed
 * @param steps the number of steps of a scenario without a crash
 * @param secondCrashWithin the second crash comes at most this many operations after the restart
 */
record CrashEverywhere(Scenarios scenarios, int steps, int secondCrashWithin) {

    interface Scenarios {
        CrashScenario on(long seed, SimulatedDisk disk) throws Exception;
    }

    /** Restarts a scenario after a crash, for example by {@link CrashScenario#startAfterKill}. */
    interface NextStart {
        void of(CrashScenario scenario) throws Exception;
    }

    void checkAfter(Seeds seeds, NextStart nextStart) {
        seeds.forEach(seed -> {
            CrashScenario whole = scenarios.on(seed, new SimulatedDisk(seed));
            whole.run(steps);
            long operations = whole.disk.operations();
            for (long operation = 1; operation <= operations; operation++) {
                try {
                    crash(seed, operation, nextStart);
                } catch (Exception | AssertionError failure) {
                    throw new AssertionError("crash in operation " + operation, failure);
                }
            }
        });
    }

    /** Crashes the scenario of a seed in the disk operation with this number, restarts it, and crashes it once more. */
    void crash(long seed, long operation, NextStart nextStart) throws Exception {
        SimulatedDisk disk = new SimulatedDisk(seed);
        disk.crashIn(operation);
        CrashScenario scenario = scenarios.on(seed, disk);
        assertThatThrownBy(() -> scenario.run(steps)).isInstanceOf(SimulatedCrash.class);
        nextStart.of(scenario);
        // The second crash hits the files that the restart has repaired.
        scenario.disk.crashIn(scenario.disk.operations() + 1 + operation % secondCrashWithin);
        try {
            scenario.goOn(steps / 2);
        } catch (SimulatedCrash expected) {
            // This is the second crash. If the scenario ends without it, nextStart simulates a crash after the last
            // step.
        }
        nextStart.of(scenario);
    }
}
