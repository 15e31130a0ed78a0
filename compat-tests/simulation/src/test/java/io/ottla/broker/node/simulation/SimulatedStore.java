package io.ottla.broker.node.simulation;

import io.ottla.broker.node.simulation.SimulatedBucket.Fault;
import io.ottla.storage.object.MissingObjectException;
import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoredObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A connection to the {@link SimulatedBucket}. A change that is on its way arrives even if its sender dies.
 *
 * @param sleep blocks the calling thread for some virtual milliseconds
 */
record SimulatedStore(SimulatedCluster cluster, int node, LongConsumer sleep, BooleanSupplier isDead)
        implements ObjectStore {
    private static final int DELAY_MAX_MS = 800;

    /** Each allowed fault hits one in this many calls. */
    private static final int CALLS_PER_FAULT = 60;

    private SimulatedBucket objects() {
        return cluster.bucket().seenBy(node);
    }

    private int draw(int bound) {
        return cluster.random().nextInt(bound);
    }

    /** Returns the fault of a new call; null for none. */
    private Fault begin(String key) throws IOException {
        List<Fault> allowed = cluster.bucket().faults();
        int drawn = draw(CALLS_PER_FAULT);
        Fault fault = drawn < allowed.size() ? allowed.get(drawn) : null;
        if (isDead.getAsBoolean()
                || fault == Fault.REFUSED
                || cluster.bucket().isDownFor(node, cluster.network().nowMs())) {
            throw new IOException("the simulated store refuses");
        }
        if (fault != null) {
            cluster.log().trace("node " + node + " meets the fault " + fault + " at " + key);
        }
        return fault;
    }

    /** Most calls take no time, since a change of threads slows the simulation. */
    private int delayMs(Fault fault) {
        if (fault == Fault.SLOW || fault == Fault.LATE) {
            return draw(1 + draw(DELAY_MAX_MS));
        }
        return draw(8) == 0 ? draw(20) : 0;
    }

    private void pass(int ms) {
        if (ms > 0) {
            sleep.accept(ms);
        }
    }

    private void change(Fault fault, String what, Consumer<SimulatedBucket> effect) throws IOException {
        SimulatedBucket target = objects();
        Runnable arrival = () -> {
            cluster.log().trace("node " + node + what);
            effect.accept(target);
        };
        int delayMs = delayMs(fault);
        if (delayMs == 0) {
            arrival.run();
        } else {
            cluster.bucket().expectChangeBy(cluster.network().nowMs() + delayMs);
            cluster.network().later(draw(delayMs), arrival);
        }
        pass(fault == Fault.LATE ? 0 : delayMs);
        if (fault == Fault.LATE || fault == Fault.ANSWER_LOST) {
            throw new IOException("the simulated store does not answer");
        }
    }

    /** Brokers check the sizes of a segment's files. For all else, they rely on the checksum of the request. */
    @Override
    public void put(String key, ObjectBody body) throws IOException {
        Fault fault = begin(key);
        int size = Math.toIntExact(body.sizeBytes());
        boolean isCut = fault == Fault.CUT && (key.endsWith(".log") || key.endsWith(".indexes"));
        byte[] bytes = new byte[isCut ? draw(size) : size];
        body.beforePart(size);
        body.read(0, ByteBuffer.wrap(bytes));
        change(
                fault,
                " puts " + key,
                target -> target.put(
                        key,
                        new SimulatedBucket.Content(bytes, cluster.network().nowMs())));
    }

    @Override
    public void delete(String key) throws IOException {
        change(begin(key), " deletes " + key, target -> target.remove(key));
    }

    @Override
    public ReadableByteChannel get(String key, long position, long lengthMax) throws IOException {
        Fault fault = begin(key);
        byte[] whole = objects()
                .find(key)
                .orElseThrow(() -> new MissingObjectException(key))
                .bytes();
        int length = (int) Math.min(lengthMax, whole.length - position);
        if (length <= 0) {
            throw new IOException("the range lies outside of " + key);
        }
        byte[] part = Arrays.copyOfRange(
                whole, (int) position, (int) position + (fault == Fault.CUT ? draw(length) : length));
        if (fault == Fault.DAMAGED) {
            part[draw(length)] ^= (byte) (1 << draw(Byte.SIZE));
        }
        pass(delayMs(fault));
        return Channels.newChannel(new ByteArrayInputStream(part));
    }

    @Override
    public void list(String prefix, Sink<StoredObject> sink) throws IOException {
        for (StoredObject object : listed(prefix)) {
            sink.accept(object);
        }
    }

    /** Lists in two pages, between which the objects may change. */
    private List<StoredObject> listed(String prefix) throws IOException {
        Fault fault = begin(prefix);
        List<StoredObject> before = listNow(prefix);
        int delayMs = delayMs(fault);
        pass(delayMs);
        if (delayMs == 0 || before.isEmpty()) {
            return before.reversed();
        }
        int firstPage = 1 + draw(before.size());
        String lastKey = before.get(firstPage - 1).key();
        return Stream.concat(
                        before.stream().limit(firstPage),
                        listNow(prefix).stream().filter(object -> object.key().compareTo(lastKey) > 0))
                .toList();
    }

    private List<StoredObject> listNow(String prefix) {
        List<StoredObject> found = new ArrayList<>();
        objects()
                .below(prefix)
                .forEach((key, content) ->
                        found.add(new StoredObject(key, content.bytes().length, content.modifiedMs())));
        return found;
    }

    @Override
    public void folders(String prefix, Sink<String> sink) throws IOException {
        for (StoredObject object : listed(prefix)) {
            int slash = object.key().indexOf('/', prefix.length());
            if (slash >= 0) {
                sink.accept(object.key().substring(prefix.length(), slash));
            }
        }
    }

    @Override
    public void dropUnfinished(String prefix, Predicate<String> keys, long beforeMs) {
        // Each put has one part.
    }

    @Override
    public void close() {
        // There are no connections.
    }
}
