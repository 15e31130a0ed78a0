package io.ottla.bridge;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the calls to one plug-in, each with a time limit. The caller waits, so it should be a virtual thread. The plug-in
 * gets a platform thread: on a virtual one, an endless loop would stall all other callers.
 *
 * <p>A late call is interrupted, but it keeps its thread until it returns. So each call has a <em>subject</em>, such as
 * a topic, and one subject gets only a few threads. Clients that repeat a hanging call leave the rest to the others.
 */
public final class PluginThreads {
    public static final String TIMEOUT_KEY = "ottla.plugin.timeout.ms";
    public static final int THREADS_MAX = 512;
    public static final int THREADS_OF_SUBJECT_MAX = 16;

    private static final Logger LOG = LoggerFactory.getLogger(PluginThreads.class);
    private static final String DEFAULT_TIMEOUT_MS = "10000";
    private static final long START_MS = 60_000;
    private static final long LOG_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long IDLE_S = 10;
    private static final int CAUSES_MAX = 20;
    private static final Executor POOL = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_S,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("ottla-plugin-", 0).factory());

    private final String name;
    private final long timeoutMs;
    private final Semaphore free = new Semaphore(THREADS_MAX, true);
    private final Map<Object, Share> shares = new ConcurrentHashMap<>();
    private final AtomicLong loggedNs = new AtomicLong(System.nanoTime() - LOG_PAUSE_NS);

    /** The threads of one subject, and the number of calls that have one or wait for one. */
    private record Share(Semaphore free, int calls) {
        /** Returns null if no call is left. */
        Share plus(int more) {
            return calls + more == 0 ? null : new Share(free, calls + more);
        }
    }

    /** @param name the plug-in's class, for messages */
    public PluginThreads(String name, long timeoutMs) {
        this.name = name;
        this.timeoutMs = timeoutMs;
    }

    /** Makes the threads for the classes that these keys of a node's checked settings name. */
    public static PluginThreads of(Map<String, String> given, List<String> keys) {
        return new PluginThreads(
                keys.stream().map(given::get).distinct().collect(Collectors.joining(" or ")),
                Long.parseLong(
                        given.getOrDefault(TIMEOUT_KEY, DEFAULT_TIMEOUT_MS).strip()));
    }

    /** Makes a call that prepares the plug-in, and so may take a minute. The caller reports its failure. */
    public <T> T start(Callable<T> work) {
        return run(work, work, START_MS);
    }

    /** @throws PluginException if the call fails or is late. At most one failure a second is logged */
    public <T> T call(Object subject, Callable<T> work) {
        try {
            return run(subject, work, timeoutMs);
        } catch (PluginException e) {
            long lastNs = loggedNs.get();
            long nowNs = System.nanoTime();
            if (nowNs - lastNs >= LOG_PAUSE_NS && loggedNs.compareAndSet(lastNs, nowNs)) {
                LOG.error("Refused a request, since {}", e.getMessage(), e.getCause());
            }
            throw e;
        }
    }

    /** Closes a plug-in. A failure is only logged. */
    public void close(AutoCloseable plugin) {
        try {
            run(
                    this,
                    () -> {
                        plugin.close();
                        return null;
                    },
                    timeoutMs);
        } catch (PluginException e) {
            LOG.warn("While it was closed, {}", e.getMessage(), e.getCause());
        }
    }

    private <T> T run(Object subject, Callable<T> work, long limitMs) {
        // In a checkout, making the loader may build Kafka's jars. That time is not the plug-in's.
        ClassLoader loader = PluginLoader.INSTANCE;
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMs);
        FutureTask<T> task = new FutureTask<>(work);
        try {
            begin(subject, task, loader, deadlineNs);
            return task.get(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw failure("failed: " + describe(e.getCause()), e.getCause());
        } catch (TimeoutException e) {
            String advice = limitMs == timeoutMs ? "; check it, or raise " + TIMEOUT_KEY : "";
            throw failure("did not respond within " + limitMs + " ms" + advice, null);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("was interrupted", e);
        } finally {
            task.cancel(true);
        }
    }

    private void begin(Object subject, Runnable task, ClassLoader loader, long deadlineNs)
            throws InterruptedException, TimeoutException {
        Share share = shares.merge(
                subject, new Share(new Semaphore(THREADS_OF_SUBJECT_MAX, true), 1), (known, first) -> known.plus(1));
        List<Semaphore> taken = new ArrayList<>(2);
        Runnable giveBack = () -> {
            taken.forEach(Semaphore::release);
            shares.computeIfPresent(subject, (any, known) -> known.plus(-1));
        };
        try {
            for (Semaphore limit : List.of(share.free(), free)) {
                if (!limit.tryAcquire(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    throw new TimeoutException();
                }
                taken.add(limit);
            }
        } catch (InterruptedException | TimeoutException e) {
            giveBack.run();
            throw e;
        }
        POOL.execute(() -> {
            Thread.currentThread().setContextClassLoader(loader);
            task.run();
            giveBack.run();
        });
    }

    private PluginException failure(String what, Throwable cause) {
        return new PluginException("the plug-in " + name + " " + what, cause);
    }

    /** An exception and its deepest cause, in one line. */
    private static String describe(Throwable thrown) {
        Throwable root = Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .toList()
                .getLast();
        return (root == thrown ? thrown.toString() : thrown + ", because of " + root).replaceAll("\\p{Cntrl}+", " ");
    }
}
