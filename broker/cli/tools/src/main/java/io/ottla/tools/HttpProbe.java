package io.ottla.tools;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ottla.broker.text.option.profile.Profiles;
import java.io.DataInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names each bootstrap server that speaks HTTP, and ends the process if all do. Kafka's client would wait for minutes,
 * or take "HTTP" for the size of an answer and run out of heap. The probe runs on threads of its own while the tool
 * loads its classes, and the tool never waits for it. It also tells why the tool waits if no server listens.
 */
final class HttpProbe {
    /** ApiVersions, with two line ends as its correlation id. With them, a server for HTTP answers at once. */
    private static final String REQUEST = "\0\0\0\17" + "\0\22\0\0" + "\r\n\r\n" + "\0\5ottla";

    /** The letters "HTTP", in place of an answer's size. */
    private static final int HTTP = 0x48545450;

    private static final int BYTES_MAX = 64 << 10;
    private static final int TIMEOUT_MS = 10_000;
    private static final int FAILED = 1;

    private static final Pattern ADDRESS = Pattern.compile("(?:\\w+://)?\\[?([\\w.:%-]+)]?:(\\d{1,5})");
    private static final Pattern MAY_BE_TLS = Pattern.compile("(?i)security\\.protocol(?![\\s=:]+(SASL_)?PLAINTEXT)");

    private final List<String> arguments;
    private final boolean waitsForBroker;
    private final AtomicInteger unrefuted;
    private final AtomicInteger notRefusing;

    private HttpProbe(List<String> arguments, int servers, boolean waitsForBroker) {
        this.waitsForBroker = waitsForBroker;
        this.arguments = arguments;
        this.unrefuted = new AtomicInteger(servers);
        this.notRefusing = new AtomicInteger(servers);
    }

    /** @param waitsForBroker false for a command that ends by itself if no server listens */
    static void start(List<String> arguments, boolean waitsForBroker) {
        List<String> servers = new ToolArguments(arguments).servers();
        HttpProbe probe = new HttpProbe(arguments, servers.size(), waitsForBroker);
        for (String server : servers) {
            Thread.ofPlatform().daemon().name("http-probe").start(() -> probe.ask(server.strip()));
        }
    }

    private void ask(String server) {
        Matcher address = ADDRESS.matcher(server);
        try {
            if (!address.matches()
                    || mayUseTls()
                    || !speaksHttp(new InetSocketAddress(address.group(1), Integer.parseInt(address.group(2))))) {
                return;
            }
        } catch (ConnectException refused) {
            // Kafka's tools go on, since scripts start them beside a broker that is not ready yet.
            if (notRefusing.decrementAndGet() == 0 && waitsForBroker) {
                System.err.println("ottla: nothing listens at " + server
                        + " so far; start the broker, or name another broker of the cluster by --bootstrap-server"
                        + Profiles.adviceIfUnused());
            }
            return;
        } catch (IOException | IllegalArgumentException toldByTheTool) {
            return;
        }
        System.err.println("ottla: " + server + " speaks HTTP, and not Kafka's protocol; give the port of a broker");
        if (unrefuted.decrementAndGet() == 0) {
            // The tool's shutdown hooks would wait for its client.
            Runtime.getRuntime().halt(FAILED);
        }
    }

    /** A listener with TLS would log the probe as a failed handshake. A pipe can be read only once, by the tool. */
    private boolean mayUseTls() throws IOException {
        for (String argument : arguments) {
            File file = new File(argument.startsWith("-") ? argument.substring(argument.indexOf('=') + 1) : argument);
            boolean isPipe =
                    file.getPath().startsWith("/dev/") || (file.exists() && !file.isFile() && !file.isDirectory());
            if (isPipe
                    || MAY_BE_TLS
                            .matcher(file.isFile() ? beginningOf(file) : argument)
                            .find()) {
                return true;
            }
        }
        return false;
    }

    private static String beginningOf(File file) throws IOException {
        try (InputStream in = new FileInputStream(file)) {
            return new String(in.readNBytes(BYTES_MAX), ISO_8859_1);
        }
    }

    private static boolean speaksHttp(InetSocketAddress address) throws IOException {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(address, TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write(REQUEST.getBytes(ISO_8859_1));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            int size = in.readInt();
            if (size > 0 && size <= BYTES_MAX) {
                // Unread bytes would reset the connection.
                in.skipNBytes(size);
            }
            // Some servers answer a wrong request with a page that has no head.
            return size == HTTP || size >> 24 == '<';
        }
    }
}
