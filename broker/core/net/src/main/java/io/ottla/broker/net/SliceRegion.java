package io.ottla.broker.net;

import io.netty.channel.FileRegion;
import io.netty.util.AbstractReferenceCounted;
import io.ottla.storage.log.read.LogSlice;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;

/**
 * A slice of a segment file, as a part of a response. The kernel sends it from the page cache. The file is released when the slice is sent or the connection is
 * closed. Used on the connection's I/O loop.
 */
public final class SliceRegion extends AbstractReferenceCounted implements FileRegion {
    private final LogSlice slice;
    private long transferred;

    public SliceRegion(LogSlice slice) {
        this.slice = slice;
    }

    @Override
    public long transferTo(WritableByteChannel target, long offset) throws IOException {
        long sent = slice.transferTo(offset, target);
        transferred += sent;
        return sent;
    }

    @Override
    public long position() {
        return 0;
    }

    @Override
    public long count() {
        return slice.sizeInBytes();
    }

    @Override
    @SuppressWarnings("deprecation") // Netty's interface still requires this method
    public long transfered() {
        return transferred;
    }

    @Override
    public long transferred() {
        return transferred;
    }

    @Override
    public FileRegion retain() {
        super.retain();
        return this;
    }

    @Override
    public FileRegion retain(int increment) {
        super.retain(increment);
        return this;
    }

    @Override
    public FileRegion touch() {
        return this;
    }

    @Override
    public FileRegion touch(Object hint) {
        return this;
    }

    @Override
    protected void deallocate() {
        slice.release();
    }
}
