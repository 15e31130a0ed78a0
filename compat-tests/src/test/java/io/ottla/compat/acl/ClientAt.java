package io.ottla.compat.acl;

import io.ottla.compat.badinput.Requests;
import io.ottla.compat.process.Target;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeUserScramCredentialsResponse;

/** A client that connects from its own loopback address, such as 127.0.0.2. ACLs grant rights to this address. */
record ClientAt(Target target, int port, String address) {
    private static final int ANSWER_WITHIN_MS = 20_000;

    /** A client of the broker's listener. */
    ClientAt(Target target, String address) {
        this(target, target.settings().port(), address);
    }

    /**
     * Sends a request, and returns the errors in the response. A closed connection counts as a network error, and no
     * answer as a timeout.
     */
    Set<Errors> ask(Row row) {
        try {
            AbstractResponse response = ask(row.api(), row.version(), row.request());
            // In this response, errorCounts() leaves out the error of the whole request.
            return response instanceof DescribeUserScramCredentialsResponse users
                            && users.data().errorCode() != 0
                    ? Set.of(Errors.forCode(users.data().errorCode()))
                    : response.errorCounts().keySet();
        } catch (EOFException closed) {
            return Set.of(Errors.NETWORK_EXCEPTION);
        } catch (SocketTimeoutException late) {
            return Set.of(Errors.REQUEST_TIMED_OUT);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends a request, and returns the response. */
    AbstractResponse ask(ApiKeys api, int version, ApiMessage request) throws IOException {
        ByteBuffer answer = answer(Requests.frame(api, version, request));
        return AbstractResponse.parseResponse(api, Requests.body(answer, api, version), (short) version);
    }

    /** Sends the frame of a request, and returns the frame of the response. */
    ByteBuffer answer(ByteBuffer frame) throws IOException {
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(InetAddress.getByName(address), 0));
            socket.connect(new InetSocketAddress(target.settings().host(), port));
            socket.setSoTimeout(ANSWER_WITHIN_MS);
            ByteBuffer whole = ByteBuffer.allocate(Integer.BYTES + frame.remaining());
            whole.putInt(frame.remaining()).put(frame);
            socket.getOutputStream().write(whole.array());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] answer = new byte[in.readInt()];
            in.readFully(answer);
            return ByteBuffer.wrap(answer);
        }
    }
}
