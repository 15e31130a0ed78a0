package io.ottla.broker.net.tls;

/** For tests: the libraries that encrypt. A test that chooses BoringSSL chooses Java again at its end. */
public enum TlsLibrary {
    JAVA,
    BORING_SSL;

    /** Listeners that read their keys from now on use this library where they can. */
    public void choose() {
        if (this == JAVA) {
            System.clearProperty(BoringSsl.CODE_PROPERTY);
        } else {
            System.setProperty(BoringSsl.CODE_PROPERTY, "");
        }
    }
}
