package io.ottla.bench.compare;

import io.ottla.bench.proc.CompilerUsage;
import io.ottla.bench.proc.ProcessUsage;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The CPU time and memory of a cluster at one moment, and the CPU time of this program, which has the clients. */
record Usage(long nanos, ProcessUsage brokers, long compilersMs, long clientsMs) {
    static Usage of(List<Long> pids) {
        return new Usage(
                System.nanoTime(),
                ProcessUsage.of(pids),
                CompilerUsage.cpuMs(pids),
                ProcessUsage.of(ProcessHandle.current().pid()).cpuMs());
    }

    /** Leaves out the JIT compilers. */
    long brokersMsSince(Usage from) {
        return brokers.cpuMs() - from.brokers.cpuMs() - (compilersMs - from.compilersMs);
    }

    Map<Measure, Double> since(Usage from) {
        double elapsedMs = (nanos - from.nanos) / 1e6;
        Map<Measure, Double> values = new EnumMap<>(Measure.class);
        values.put(Measure.CPU_CORES, brokersMsSince(from) / elapsedMs);
        values.put(Measure.COMPILER_CORES, (compilersMs - from.compilersMs) / elapsedMs);
        values.put(Measure.GENERATOR_CORES, (clientsMs - from.clientsMs) / elapsedMs);
        values.put(Measure.RESIDENT_MIB, brokers.residentKib() / 1024.0);
        return values;
    }
}
