package io.ottla.storage.disk.sim;

import com.sun.management.ThreadMXBean;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Counts what work costs, on a disk and on the heap. For use by one thread. */
public final class DiskMeter {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private long calls;
    private long readBytes;
    private long writtenBytes;
    private long heapOfDisk;

    /** @param heapBytes the allocated bytes, without those that the disk itself has allocated */
    public record Cost(long calls, long readBytes, long writtenBytes, long heapBytes) {}

    /** The same disk, with its calls counted. */
    public Disk around(Disk disk) {
        return metered(Disk.class, disk);
    }

    public Cost of(Runnable work) {
        calls = 0;
        readBytes = 0;
        writtenBytes = 0;
        heapOfDisk = 0;
        long before = THREADS.getCurrentThreadAllocatedBytes();
        work.run();
        long heapBytes = THREADS.getCurrentThreadAllocatedBytes() - before - heapOfDisk;
        return new Cost(calls, readBytes, writtenBytes, heapBytes);
    }

    private <T> T metered(Class<T> type, T target) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> call(target, method, arguments)));
    }

    private Object call(Object target, Method method, Object[] arguments) throws Throwable {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        calls++;
        if (method.getName().equals("write")) {
            writtenBytes += arguments[1] instanceof ByteBuffer[] buffers
                    ? Arrays.stream(buffers)
                            .skip((int) arguments[2])
                            .limit((int) arguments[3])
                            .mapToInt(ByteBuffer::remaining)
                            .sum()
                    : ((ByteBuffer) arguments[1]).remaining();
        }
        try {
            Object result = method.invoke(target, arguments);
            readBytes += method.getName().equals("read") ? (int) result : 0;
            return result instanceof DiskFile file ? metered(DiskFile.class, file) : result;
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        } finally {
            heapOfDisk += THREADS.getCurrentThreadAllocatedBytes() - before;
        }
    }
}
