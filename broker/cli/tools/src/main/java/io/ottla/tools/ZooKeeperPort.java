package io.ottla.tools;

import java.io.IOException;
import java.net.ServerSocket;

/** Holds ZooKeeper's port open, and answers nothing. Testcontainers for Node.js waits for this port. */
public final class ZooKeeperPort {
    private static final int PORT = 2181;

    private ZooKeeperPort() {}

    public static void main(String[] args) throws IOException {
        try (ServerSocket port = new ServerSocket(PORT)) {
            System.out.println("Ottla needs no ZooKeeper. Port " + PORT + " is open only for scripts that wait for it");
            while (true) {
                port.accept().close();
            }
        }
    }
}
