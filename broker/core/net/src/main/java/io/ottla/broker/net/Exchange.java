package io.ottla.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.net.share.Claim;
import io.ottla.broker.net.share.SharedLimit;
import io.ottla.broker.refusal.Cause;
import io.ottla.storage.budget.Sender;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One request in flight: its bytes, and the place for its answer. Any thread may answer. The connection's I/O loop owns
 * the other state, except for the volatile fields.
 */
public final class Exchange {
    /** Takes the place of a response that the socket has taken whole. */
    private static final Answer SENT = new Answer.Nothing(0);

    /** The answer to a request whose client has left. */
    private static final Answer DROPPED = new Answer.Close("its client has left");

    private final Connection connection;
    private final AtomicBoolean isAnswered = new AtomicBoolean();
    private final long receivedAtMs;
    private final long receivedAtNs;
    private final int frameBytes;
    private final Session session;
    private final Pipeline pipeline;
    private ByteBuf frame;
    private String clientId = "";
    /** Null unless the request holds a counted part of the heap, or waits for one. */
    private volatile HeapCharge heap;

    /** The heap of a small request, which counts against its connection. */
    private volatile long keptBytes;

    private volatile Runnable endWait = () -> {};
    private Runnable whenNextArrives = () -> {};
    private boolean holdsNext;

    /** Set before {@link #answer}, by the thread that answers. It stays 0 unless the server counts traffic. */
    private int responseBytes;

    private volatile boolean isAnswerNear;
    private volatile boolean hasSocket;
    private volatile Answer answer;
    /** Null unless a large response waits for the answers to earlier requests. */
    private volatile Runnable encoding;

    Exchange(Connection connection, ByteBuf frame, Pipeline pipeline) {
        this.connection = connection;
        this.frame = frame;
        this.frameBytes = frame.readableBytes();
        this.session = connection.session();
        this.receivedAtMs = System.currentTimeMillis();
        this.receivedAtNs = System.nanoTime();
        this.pipeline = pipeline;
    }

    public ConnectionInfo connection() {
        return connection.info();
    }

    /** The client, as it was known when this request was read. */
    public Session session() {
        return session;
    }

    /** Tells the client id in the request's header. Called before the request leaves the I/O loop. */
    public void noteClientId(String given) {
        clientId = given;
        connection.kept().noteClientId(given);
        // The connection's next frame is charged to this sender while it arrives.
        Sender unused = sender();
    }

    String clientId() {
        return clientId;
    }

    int responseBytes() {
        return responseBytes;
    }

    /** Takes the client id from a request that is refused before its header is read. */
    public void noteClientIdOfFrame() {
        noteClientId(OwnCallers.clientIdIn(bytes()));
    }

    /** Enters a failed login into the node's record of refusals. Called while the request is handled. */
    public void refuseLogin(Cause cause, String why) {
        connection.refuseStranger(cause, why);
    }

    public Sender sender() {
        return connection.senders().of(session.principal(), clientId);
    }

    Pipeline pipeline() {
        return pipeline;
    }

    private Executor slowThreads() {
        return connection.costly().threads().of(sender(), pipeline);
    }

    /**
     * Begins a session for the requests after this one. Called while this request is handled, on the I/O loop or in
     * {@linkplain #offload offloaded} work. No other request is read meanwhile.
     */
    public void begin(Session next) {
        connection.begin(next);
    }

    /** The time at which the request was read whole and had its turn, in milliseconds since the epoch. */
    public long receivedAtMs() {
        return receivedAtMs;
    }

    /** The value of {@link System#nanoTime} at {@link #receivedAtMs}. */
    public long receivedAtNs() {
        return receivedAtNs;
    }

    /** The request without its size. Valid until the answer or a call of {@link #releaseFrame}. */
    public ByteBuffer bytes() {
        return frame.nioBuffer(0, frameBytes);
    }

    public int frameBytes() {
        return frameBytes;
    }

    /**
     * Frees the request's memory before the answer. Call this when nothing refers to the bytes any more, from any
     * thread.
     */
    public void releaseFrame() {
        if (connection.loop().isCurrentThread()) {
            release();
        } else {
            connection.loop().execute(this::release);
        }
    }

    private void release() {
        if (frame != null) {
            frame.release();
            frame = null;
            connection.intake().giveBack(frameBytes);
        }
    }

    /** Tells that the answer may come within a fraction of a millisecond: see {@link BusyPoll}. For any thread. */
    public void expectAnswerSoon() {
        isAnswerNear = true;
    }

    boolean isAnswerNear() {
        return isAnswerNear;
    }

    /**
     * Runs slow {@code work} of this request outside the I/O loop, so other connections need not wait. The connection's
     * next request is handled after the work. A caller that is offloaded already runs the work itself.
     */
    public void offload(Runnable work) {
        if (connection.loop().isCurrentThread()) {
            connection.offload(this, work, slowThreads());
        } else if (Thread.currentThread().isVirtual()) {
            // All requests that wait share a few carrier threads, which slow work would keep for itself.
            connection.loop().execute(() -> offload(work));
        } else {
            work.run();
        }
    }

    /**
     * Runs {@code work} outside the I/O loop once {@code ready} has succeeded or failed. The connection's next request is
     * handled after the work. Called while the request is handled.
     */
    public void offloadAfter(CompletionStage<?> ready, Runnable work) {
        if (connection.loop().isCurrentThread()) {
            connection.offload(this, work, task -> {
                CompletionStage<?> unused = ready.whenCompleteAsync((result, failure) -> task.run(), slowThreads());
            });
        } else {
            // The loop runs this task before it reads the next request.
            connection.loop().execute(() -> offloadAfter(ready, work));
        }
    }

    /**
     * Runs {@code work} on a thread of its own, where it may wait. The connection's next request is handled after the
     * work. Called while the request is handled.
     */
    public void await(Runnable work) {
        if (connection.loop().isCurrentThread()) {
            connection.offload(this, work, task -> Thread.ofVirtual().start(task));
        } else {
            // The loop runs this task before it reads the next request.
            connection.loop().execute(() -> await(work));
        }
    }

    /** Keeps a part of the heap until the answer has been encoded or dropped. Call this before answering. */
    public void keep(Claim held) {
        heap = HeapCharge.of(held);
    }

    /** Counts a request that is too small for {@link #keep} against its connection. Call this once, before answering. */
    public void keepSmall(long bytes) {
        keptBytes = bytes;
        connection.kept().noteRequest(bytes);
    }

    /** Tells how much heap the connection's login keeps from now on. */
    public void keepLogin(long bytes) {
        connection.kept().noteLogin(bytes);
    }

    /** Like {@link #await}, for a step of a login that first waits for the heap that it takes. */
    public void awaitLoginHeap(long bytes, Runnable work) {
        awaitHeap(
                connection.costly().logins(),
                CostlyWork.loginPartFor(bytes),
                () -> await(work),
                () -> answer(new Answer.Close(Cause.HEAP_SHORT, "other logins take the heap that its login needs")));
    }

    /**
     * Waits for a part of the heap, and {@linkplain #keep keeps} it. No thread waits meanwhile. Called while the request
     * is handled.
     *
     * @param work runs outside the I/O loop, when the request has its part
     * @param whenLate must answer the request. It runs instead of {@code work} after about 30 s
     */
    public void awaitHeap(SharedLimit limit, long bytes, Runnable work, Runnable whenLate) {
        if (!connection.loop().isCurrentThread()) {
            // The loop runs this task before it reads the next request.
            connection.loop().execute(() -> awaitHeap(limit, bytes, work, whenLate));
            return;
        }
        if (connection.isClosed()) {
            answer(DROPPED);
            return;
        }
        // Otherwise, the next request waits anyway. The connection then reads on, and notices if its client leaves.
        if (pipeline != Pipeline.NONE) {
            holdNext();
        }
        heap = HeapCharge.toAwait(limit, connection.costly().waits(), whenLate);
        heap.await(sender(), bytes, () -> slowThreads().execute(() -> connection.handle(this, work)));
    }

    /**
     * Sets an action that makes the request answer early, and so give back its part of the heap. The I/O loop runs the
     * action if other requests wait for the heap, or if the client has left. Called while the request is handled.
     */
    public void whenHeapIsNeeded(Runnable action) {
        if (heap != null) {
            heap.whenNeeded(action);
        } else {
            endWait = action;
        }
    }

    /** Called every few seconds. */
    void checkMemory() {
        if (heap != null) {
            heap.check();
        }
    }

    /** Called when the connection is closed. */
    void abandon() {
        if (heap != null && heap.abandon()) {
            answer(DROPPED);
        } else if (!isAnswered.get()) {
            // A long poll would keep all that its connection has kept.
            endWait.run();
        }
    }

    /**
     * Sets an action for the I/O loop to run when the connection brings another request. The action runs only if this
     * request is then the oldest one in flight. A follower's fetch uses the action to end its wait for records. Called
     * while this request is handled.
     */
    public void whenNextArrives(Runnable action) {
        whenNextArrives = action;
    }

    /** Makes the connection's next request wait for the answer to this one. Called on the I/O loop, before the answer. */
    public void holdNext() {
        if (!holdsNext) {
            holdsNext = true;
            connection.intake().hold();
        }
    }

    void nextArrived() {
        whenNextArrives.run();
    }

    /** Called when the answer has been encoded or dropped. */
    void end() {
        release();
        connection.kept().noteRequest(-keptBytes);
        keptBytes = 0;
        if (holdsNext) {
            // The loop may be in the middle of a read.
            connection.loop().execute(connection::endHold);
        }
        if (heap != null) {
            heap.end();
        }
    }

    /**
     * Lets the thread that answers this request write to the socket, with a {@link DirectSender}. The loop may learn of
     * the answer only seconds later. So this does nothing while the request holds memory that others may wait for.
     *
     * @return true if this call has lent the socket
     */
    boolean lendSocket() {
        boolean lends = !hasSocket && frame == null && heap == null;
        if (lends) {
            hasSocket = true;
        }
        return lends;
    }

    /** Makes the answer wake the loop. A write that has begun goes on. */
    void recallSocket() {
        hasSocket = false;
    }

    /** True if the request has the socket, and its answer leaves nothing to do. */
    boolean isSent() {
        return hasSocket && SENT.equals(answer);
    }

    /**
     * Answers the request, from any thread. Only the first answer counts.
     *
     * @return false when the request was answered before
     */
    public boolean answer(Answer given) {
        if (!isAnswered.compareAndSet(false, true)) {
            if (given instanceof Answer.Send late) {
                FileData.discard(late.body());
            }
            return false;
        }
        if (given instanceof Answer.Send send) {
            send(send);
        } else {
            passToLoop(given);
        }
        return true;
    }

    private void send(Answer.Send send) {
        int size = sizeOf(send.body());
        if (connection.answers().countsTraffic()) {
            responseBytes = send.body().prefixBytes() + size;
        }
        DirectSender direct = connection.direct();
        if (LargeResponses.isLarge(send.body(), size)) {
            sendLarge(send, size);
        } else if (hasSocket && direct.begin(send, size)) {
            Optional<Answer> rest = direct.send(send.body());
            answer = rest.orElse(SENT);
            direct.end();
            // The loop may have recalled the socket during the write, and then gone to sleep.
            if (rest.isPresent() || !hasSocket) {
                connection.answers().answered();
            }
        } else {
            passToLoop(send);
        }
    }

    /**
     * Only the oldest request's response takes memory. A later response cannot leave before that one, so the two could
     * wait for each other for ever.
     */
    private void sendLarge(Answer.Send send, int size) {
        LargeResponses responses = connection.costly().responses();
        Runnable work = () -> responses.encode(send, size, sender(), slowThreads(), connection, this::passToLoop);
        if (pipeline == Pipeline.NONE) {
            work.run();
        } else {
            encoding = work;
            connection.answers().answered();
        }
    }

    /** Begins to encode a large response that has waited. Called while no earlier request is in flight. */
    void beginEncoding() {
        Runnable work = encoding;
        if (work != null) {
            encoding = null;
            work.run();
        }
    }

    private static int sizeOf(ResponseBody body) {
        try {
            return body.size();
        } catch (RuntimeException e) {
            // The loop meets the same failure, logs it, and closes the connection.
            return -1;
        }
    }

    private void passToLoop(Answer given) {
        answer = given;
        connection.answers().answered();
    }

    /**
     * Answers this request after a delay, as the last one of its connection: nothing more is read from now on. Called
     * while the request is handled.
     */
    public void answerLast(Answer given, int delayMs) {
        if (!connection.loop().isCurrentThread()) {
            // The loop runs this task before it reads the next request.
            connection.loop().execute(() -> answerLast(given, delayMs));
            return;
        }
        connection.close(CloseWhen.ANSWERED);
        if (delayMs == 0) {
            answer(given);
        } else {
            LoopTimers.after(connection.loop().get().eventLoop(), delayMs, TimeUnit.MILLISECONDS, () -> answer(given));
        }
    }

    /**
     * Tells that the answer asks the client to leave. The connection is closed after about ten seconds, unless the
     * client sends another request. Called while the request is handled.
     */
    public void dismissClient() {
        if (connection.loop().isCurrentThread()) {
            connection.watchdog().dismiss();
        } else {
            // The loop runs this task before it reads the next request.
            connection.loop().execute(this::dismissClient);
        }
    }

    /** Returns an action that ends this request's connection, at any later time and from any thread. */
    public Runnable eviction() {
        return connection.watchdog()::evict;
    }

    /** The I/O loop of the connection. Tests answer on it. */
    EventLoop connectionLoop() {
        return connection.loop().get().eventLoop();
    }

    /** The answer; null while there is none. */
    Answer answer() {
        return answer;
    }
}
