package io.ottla.compat.budget;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Base64;

/** An HTTP request with a body of JSON. The password of each user is its name. */
record HttpCall(String method, String target, String body) {
    private static final int KEPT_BYTES = 8 << 10;

    static HttpCall get(String target) {
        return new HttpCall("GET", target, "");
    }

    /** The headers without the empty line that ends them. */
    String head(String user, long bodyBytes) {
        String login = Base64.getEncoder().encodeToString((user + ":" + user).getBytes(UTF_8));
        return String.join(
                "\r\n",
                method + " " + target + " HTTP/1.0",
                "Host: localhost",
                "Authorization: Basic " + login,
                "X-Ottla-Console: 1",
                "Content-Type: application/json",
                "Content-Length: " + bodyBytes,
                "");
    }

    /** Reads the whole response, and returns its status, a blank and the beginning of its body. */
    String sendOver(Socket socket, String user) throws IOException {
        byte[] bytes = body.getBytes(UTF_8);
        socket.getOutputStream().write((head(user, bytes.length) + "\r\n").getBytes(ISO_8859_1));
        socket.getOutputStream().write(bytes);
        InputStream in = socket.getInputStream();
        String response = new String(in.readNBytes(KEPT_BYTES), UTF_8);
        in.transferTo(OutputStream.nullOutputStream());
        return response.replaceFirst("(?s)HTTP/1.1 (\\d+).*?\r\n\r\n", "$1 ");
    }
}
