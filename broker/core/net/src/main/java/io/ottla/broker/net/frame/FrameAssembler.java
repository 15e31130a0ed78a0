package io.ottla.broker.net.frame;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

/**
 * Assembles the frames of one connection from the bytes that arrive. Owned by the connection's I/O loop.
 *
 * <pre>
 *   | size (4 bytes) | body (size bytes) |   size is signed, big-endian, and does not count itself
 * </pre>
 *
 * <p>Each body has a buffer of its own, usually of the body's size. But a client can claim any size. So the buffer
 * begins with at most 1 MB ({@link FrameMemory#TRUSTED_BYTES}). It grows when these bytes have arrived and there is
 * memory for the rest.
 *
 * <p>The buffer of a frame from 16 KB to 1 MB has four more bytes, for the size of the next frame. One read can then
 * bring the whole frame and the size of the next frame.
 */
public final class FrameAssembler {
    /**
     * Frames from this size on are large. To read them into their own buffers takes more system calls, but still costs
     * less than to copy them from the buffer that connections share.
     */
    public static final int LARGE_FRAME_BYTES = 16 * 1024;

    /** Between two checks, at least 1/32 of a frame must arrive. Less is too little progress. */
    private static final int LEAST_PART = 32;

    /**
     * A frame is stalled when more than this number of checks in a row found too little progress. One check alone
     * proves nothing: the frame may have just begun, or the loop may not have read yet what has arrived.
     */
    public static final int STALLED_CHECKS = 2;

    private static final int SIZE_BYTES = Integer.BYTES;

    /** The state of a frame after {@link #fill}. */
    public enum Progress {
        /** The frame is complete: call {@link #take}. */
        WHOLE,
        LACKS_BYTES,
        /** There is no memory for the frame now: call {@link #fill} again later. */
        LACKS_MEMORY
    }

    private final ByteBufAllocator allocator;
    private final FrameMemory memory;
    private FrameLimit limit;
    private boolean isFirstFrame = true;
    private int sizeBytesRead;
    private int size;
    private ByteBuf body;
    private int takenBytes;
    private int bytesAtLastCheck;
    private int checksWithoutProgress;

    public FrameAssembler(ByteBufAllocator allocator, int maxFrameBytes, FrameMemory memory) {
        this.allocator = allocator;
        this.limit = FrameLimit.ofRequests(maxFrameBytes);
        this.memory = memory;
    }

    /** Sets the limit on the size of the frames that begin from now on. */
    public void limitFrames(FrameLimit next) {
        limit = next;
    }

    /**
     * Reads from {@code in} until the frame is complete, the bytes are used up, or memory is refused.
     *
     * @throws BadFrameException when the size is out of bounds; the connection must then be closed
     */
    public Progress fill(ByteBuf in) throws BadFrameException {
        if (!readSize(in)) {
            return Progress.LACKS_BYTES;
        }
        if (body == null && !begin()) {
            return Progress.LACKS_MEMORY;
        }
        takeFrom(in);
        if (!body.isWritable() && !isWhole()) {
            if (!makeRoomForRest()) {
                return Progress.LACKS_MEMORY;
            }
            takeFrom(in);
        }
        return isWhole() ? Progress.WHOLE : Progress.LACKS_BYTES;
    }

    /** The body that is being read; null when no frame has begun or the frame is complete. */
    public ByteBuf unfinishedBody() {
        return isWhole() ? null : body;
    }

    /** True if the frame has begun to take memory. */
    public boolean isMidFrame() {
        return body != null;
    }

    /** True if the size of the current frame is known. */
    public boolean knowsSize() {
        return sizeBytesRead == SIZE_BYTES;
    }

    /** Returns the complete body, and takes over the size of the next frame, if that has arrived with it. */
    public ByteBuf take() {
        ByteBuf whole = body;
        int end = size;
        reset();
        readSize(whole.readerIndex(end));
        return whole.setIndex(0, end);
    }

    /** Drops an unfinished frame. */
    public void discard() {
        memory.giveBack(takenBytes);
        if (body != null) {
            body.release();
        }
        reset();
    }

    /**
     * Checks how much has arrived since the last check. Called at regular intervals.
     *
     * @return the size of a stalled large frame; 0 when there is none
     */
    public int checkForStalledFrame() {
        if (body == null || size < LARGE_FRAME_BYTES) {
            return 0;
        }
        int arrivedBytes = body.writerIndex() - bytesAtLastCheck;
        bytesAtLastCheck = body.writerIndex();
        checksWithoutProgress = arrivedBytes < size / LEAST_PART ? checksWithoutProgress + 1 : 0;
        return checksWithoutProgress > STALLED_CHECKS ? size : 0;
    }

    /** Forgets earlier checks. Called when the broker itself has not read from the connection for a while. */
    public void forgetChecks() {
        checksWithoutProgress = 0;
    }

    /** True if the frame is large, but not so large that its buffer must grow. */
    private boolean isLarge() {
        return size >= LARGE_FRAME_BYTES && size <= FrameMemory.TRUSTED_BYTES;
    }

    private boolean isWhole() {
        return body != null && body.writerIndex() >= size;
    }

    private boolean begin() throws BadFrameException {
        if (size < 0 || size > limit.bytes() || (isFirstFrame && BadFrameException.isForeign(size))) {
            throw new BadFrameException(size, limit);
        }
        isFirstFrame = false;
        if (!memory.takeBeginning(size)) {
            return false;
        }
        takenBytes = FrameMemory.beginningOf(size);
        int room = takenBytes + (isLarge() ? SIZE_BYTES : 0);
        body = allocator.directBuffer(room, Math.max(room, size));
        return true;
    }

    private boolean makeRoomForRest() {
        if (!memory.takeRest(size)) {
            return false;
        }
        takenBytes = size;
        body.capacity(size);
        return true;
    }

    private void takeFrom(ByteBuf in) {
        int count = Math.min(in.readableBytes(), body.writableBytes());
        if (count > 0) {
            in.readBytes(body, count);
        }
    }

    private boolean readSize(ByteBuf in) {
        if (sizeBytesRead == 0 && in.readableBytes() >= SIZE_BYTES) {
            size = in.readInt();
            sizeBytesRead = SIZE_BYTES;
        }
        while (sizeBytesRead < SIZE_BYTES && in.isReadable()) {
            size = size << Byte.SIZE | in.readUnsignedByte();
            sizeBytesRead++;
        }
        return sizeBytesRead == SIZE_BYTES;
    }

    private void reset() {
        body = null;
        sizeBytesRead = 0;
        size = 0;
        takenBytes = 0;
        bytesAtLastCheck = 0;
        checksWithoutProgress = 0;
    }
}
