package io.ottla.broker.net.frame;

import io.netty.buffer.ByteBuf;
import io.ottla.broker.refusal.Cause;

/** Receives the frames of a connection, on its I/O loop. */
public interface FrameSink {
    /** True if another frame may begin. After false, the sink calls {@link FrameReader#resume} to get more frames. */
    boolean wantsFrames();

    /** Takes a complete frame. The sink later releases the buffer and frees the memory granted for it. */
    void frame(ByteBuf frame);

    /** Reports an invalid frame size. Nothing more is read from the connection. */
    void badFrame(Cause cause, String why);
}
