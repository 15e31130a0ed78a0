package io.ottla.broker.cli.connect;

import java.io.IOException;

/** A broker of another cluster has taken an address since the command began. */
final class OtherClusterException extends IOException {
    private static final long serialVersionUID = 1L;

    OtherClusterException() {
        super("a broker of another cluster responds there now; start the command again to see that one");
    }
}
